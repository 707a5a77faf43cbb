import { draftOf } from "../../../core/api/draft.ts"
import { scale, type Scale } from "../../../core/api/kinds/subresources.ts"
import type { Kind } from "../../../core/api/kind.ts"
import type { ApiObject, Status } from "../../../core/api/meta.ts"
import { fromMap, fromObject, selectorText, type SelectorObject } from "../../../core/api/selectors.ts"
import { internal, invalid, isFailure, notFound } from "../../../core/api/status.ts"
import { validateObject } from "../../../core/api/strategy.ts"
import type { Instant } from "../../../core/base/instant.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { admitBothPhases } from "../admission/plugin.ts"
import { instantNow, type RequestFlow } from "../server-calls.ts"
import { applyType } from "../body.ts"
import { decodeObject } from "../decode.ts"
import { attributesOf, ok, targetOf, type HandlerResult, type Exchange } from "../exchange.ts"
import { appliedDraft } from "../field-manager/apply.ts"
import { entriesAfterScaling, entriesOfScale } from "../field-manager/scale.ts"
import { setEntries, trackUpdate, type Owners } from "../field-manager/track.ts"
import { objectKey, serve } from "../resources.ts"
import { draftFrom } from "../system-fields.ts"
import { changeOf, write, type Change } from "../write.ts"
import { readOne } from "./get.ts"
import { patchedDraft, patchTypeOf } from "./patch.ts"

// The scale subresource, which lets clients scale a workload without knowing its kind. Upstream: each workload
// registry's ScaleREST.

/** GET of an object's scale. */
export function* getScale(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const { resource } = exchange
  const object = yield* readOne(exchange)
  if (isFailure(object)) return object
  const served = serve(resource, object)
  const { defined, scale: paths } = resource.kind
  if (defined && at(served, paths?.replicas ?? "") === undefined)
    return internal(`the spec replicas field ${JSON.stringify(`.${paths?.replicas}`)} does not exist`)
  return ok(scaleOf(resource.kind, served), exchange)
}

/** PUT of an object's scale. */
export function* updateScale(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const body = decodeObject(ofScale(exchange))
  return isFailure(body) ? body : yield* rescale(exchange, () => draftFrom(ofScale(exchange), draftOf(body)))
}

/** PATCH of an object's scale. */
export function* patchScale(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const type = patchTypeOf(ofScale(exchange))
  if (isFailure(type)) return type
  if (type === applyType)
    return yield* rescale(exchange, (old, now) => appliedDraft(ofScale(exchange), old, now), "settled")
  return yield* rescale(exchange, (old) => patchedDraft(ofScale(exchange), type, old))
}

/**
 * A copy of the request context (`Exchange`) whose kind is Scale, so that the body is decoded and patched as a Scale.
 */
const ofScale = (exchange: Exchange): Exchange => ({ ...exchange, resource: { ...exchange.resource, kind: scale } })

function* rescale(
  exchange: Exchange,
  desiredScale: (current: Scale, now: Instant) => ApiObject | Status,
  owners: Owners = "track",
): RequestFlow<HandlerResult | Status> {
  const { resource, info } = exchange
  const { namespace, name } = targetOf(exchange)
  const outcome = yield* write(exchange, objectKey(resource, namespace, name), function* (current): RequestFlow<
    Change | Status
  > {
    if (!current) return notFound(resource.name, info.name)
    const old = scaleOf(resource.kind, current)
    setEntries(old, entriesOfScale(resource.kind, current))
    const now = yield* instantNow()
    const draft = desiredScale(old, now)
    if (isFailure(draft)) return draft
    if (owners === "track") trackUpdate(ofScale(exchange), draft, old, now)
    const refused = yield* admitBothPhases(exchange.server.admission, attributesOf(exchange, "UPDATE", draft, old, now))
    if (refused) return refused
    // A custom resource's replica count is validated by its own schema.
    const errors = resource.kind.defined
      ? []
      : validateObject(scale, draft as Scale, undefined, { subresource: "scale", now })
    if (errors.length > 0) return invalid(scale, name, errors)
    const object = scaled(resource.kind, current, draft as Scale)
    if (isFailure(object)) return object
    setEntries(object, entriesAfterScaling(resource.kind, current, draft))
    // Admission already ran on the Scale, and does not run again on the parent object.
    const server = { ...exchange.server, admission: [] }
    return yield* changeOf({ ...exchange, server, info: { ...info, subresource: "" } }, object, current, "settled")
  })
  return isFailure(outcome) ? outcome : ok(scaleOf(resource.kind, serve(resource, outcome.object)), exchange)
}

/**
 * A copy of the object with the Scale's replicas. The Scale's uid and resourceVersion, if set, are copied too and act
 * as preconditions.
 */
function scaled({ scale: paths }: Kind, current: ApiObject, { metadata, spec }: Scale): ApiObject | Status {
  const draft = draftOf(current)
  if (metadata.uid) draft.metadata.uid = metadata.uid
  draft.metadata.resourceVersion = metadata.resourceVersion || (current.metadata.resourceVersion as string)
  const names = (paths?.replicas ?? "").split(".")
  let parent: Record<string, Json> = draft
  for (const [i, name] of names.slice(0, -1).entries()) {
    // A custom resource may not have the parent field yet.
    const inner = (parent[name] ??= {})
    if (!isObject(inner))
      return internal(`value cannot be set because .${names.slice(0, i + 1).join(".")} is not a map[string]interface{}`)
    parent = inner as Record<string, Json>
  }
  parent[names.at(-1) as string] = spec?.replicas ?? 0
  return draft
}

/** Builds the Scale of an object. */
function scaleOf({ scale: paths }: Kind, object: ApiObject): Scale {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata
  const replicas = at(object, paths?.replicas ?? "") as number | undefined
  const selector = selectorOf(at(object, paths?.selector ?? ""))
  return {
    kind: scale.kind,
    apiVersion: scale.apiVersion,
    metadata: {
      name,
      ...(namespace === undefined ? {} : { namespace }),
      ...(uid === undefined ? {} : { uid }),
      ...(resourceVersion === undefined ? {} : { resourceVersion }),
      ...(creationTimestamp === undefined ? {} : { creationTimestamp }),
    },
    spec: replicas ? { replicas } : {},
    status: {
      replicas: (at(object, paths?.statusReplicas ?? "") as number | undefined) ?? 0,
      ...(selector === "" ? {} : { selector }),
    },
  }
}

const at = (object: ApiObject, path: string): Json | undefined =>
  path.split(".").reduce<Json | undefined>((value, name) => (isObject(value) ? value[name] : undefined), object)

/** Formats a LabelSelector or a plain map as a selector string. A string is returned unchanged. */
function selectorOf(selector: Json | undefined): string {
  if (!isObject(selector)) return typeof selector === "string" ? selector : ""
  const isLabelSelector = isObject(selector["matchLabels"]) || Array.isArray(selector["matchExpressions"])
  const read = isLabelSelector
    ? fromObject(selector as SelectorObject)
    : { ok: true as const, value: fromMap(selector as Record<string, string>) }
  return read.ok ? selectorText(read.value) : ""
}
