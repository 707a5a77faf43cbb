import { generatedName, suffixes } from "../../../core/api/generated-name.ts"
import { draftOf } from "../../../core/api/draft.ts"
import type { ApiObject, Status } from "../../../core/api/meta.ts"
import { notSimulatedWarnings } from "../../../core/api/not-simulated.ts"
import {
  alreadyExists,
  failure,
  forbidden,
  generateNameConflict,
  invalid,
  isFailure,
} from "../../../core/api/status.ts"
import { prepareForCreate, validateObject } from "../../../core/api/strategy.ts"
import { warningsOf } from "../../../core/api/warnings/index.ts"
import { seconds } from "../../../core/base/time.ts"
import { admit, mutatedBy } from "../admission/plugin.ts"
import { instantNow, newUid, recordStep, type RequestFlow } from "../server-calls.ts"
import { decodeObject } from "../decode.ts"
import { attributesOf, ok, type HandlerResult, type Exchange } from "../exchange.ts"
import { trackUpdate, type Owners } from "../field-manager/track.ts"
import { dropRepeatedOwners } from "../owner-references.ts"
import { objectKey, serve } from "../resources.ts"
import { allocate } from "../services/allocate.ts"
import { draftFrom, fillForCreate } from "../system-fields.ts"
import { write } from "../write.ts"
import { podLimitWarnings, whyTooManyPods } from "../pod-limit.ts"

/** Maximum attempts to generate a name that is not taken (KEP-4420). */
const namesMax = 8

/** POST to a collection. */
export function* create(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const { resource } = exchange
  const { defined } = resource.kind
  // Like a real server, delay a create by two seconds if its CRD was only just established, so that other API servers
  // learn of the new kind.
  if (defined && (yield* instantNow()) < defined.delayCreatesUntil) yield { type: "sleep", micros: seconds(2) }
  const body = decodeObject(exchange)
  if (isFailure(body)) return body
  if (defined?.createForbiddenReason)
    return forbidden(resource.name, body.metadata.name || "Unknown", defined.createForbiddenReason)
  for (let tries = 1; ; tries++) {
    const draft = yield* newObject(exchange, body)
    if (isFailure(draft)) return draft
    const { namespace = "", name, generateName } = draft.metadata
    const outcome = yield* write(exchange, objectKey(resource, namespace, name), (current) =>
      current ? alreadyExists(resource.name, name) : { type: "put", draft },
    )
    if (!isFailure(outcome)) return ok(serve(resource, outcome.object), exchange, 201)
    const generated = generateName !== undefined && !body.metadata.name
    if (!generated || outcome.reason !== "AlreadyExists") return outcome
    if (tries === namesMax) return generateNameConflict(resource.name, name)
  }
}

/** Turns a body into the object to store: names, admits, prepares and validates it. */
export function* newObject(
  exchange: Exchange,
  body: ApiObject,
  owners: Owners = "track",
): RequestFlow<ApiObject | Status> {
  const { server, resource, info, warnings } = exchange
  const { kind } = resource
  const draft = draftFrom(exchange, draftOf(body))
  if (isFailure(draft)) return draft
  kind.defaults(draft)
  dropRepeatedOwners(exchange, draft)
  const now = yield* instantNow()
  if (owners === "track") trackUpdate(exchange, draft, undefined, now)
  const attributes = attributesOf(exchange, "CREATE", draft, undefined, now)
  const rejected = yield* admit(server.admission, "mutate", attributes)
  if (rejected) return rejected
  // A mutating policy or webhook may not move the object to another namespace.
  const placed = draftFrom(exchange, draft)
  if (isFailure(placed)) return placed
  const plugins = mutatedBy(server.admission, attributes)
  if (plugins.length > 0)
    yield {
      type: "explain",
      evidence: {
        say: "apiserver/admitted",
        about: {
          name: draft.metadata.name || (draft.metadata.generateName ?? ""),
          kind: kind.kind,
          plugins: plugins.join(", "),
        },
        read: [],
      },
    }
  if (plugins.length > 0)
    yield* recordStep({ stage: "mutating-admission", by: plugins.join(", "), outcome: "changed", detail: "" })
  const { metadata } = draft
  if (!metadata.name && metadata.generateName)
    metadata.name = generatedName(
      metadata.generateName,
      (yield {
        type: "draw",
        purpose: "name",
        owner: `${kind.kind}/${metadata.namespace ?? ""}/${metadata.generateName}`,
        below: suffixes,
      }) as number,
    )
  fillForCreate(draft, yield* newUid(), now)
  const context = { subresource: info.subresource, now, user: exchange.request.user }
  prepareForCreate(kind, draft, context)
  const unallocated = yield* allocate(exchange, draft, undefined)
  if (unallocated) return unallocated
  const errors = validateObject(kind, draft, undefined, context)
  if (errors.length > 0) return invalid({ group: kind.group, kind: kind.kind }, metadata.name, errors)
  const forbidden = (yield* admit(server.admission, "validate", attributes)) ?? (yield* whyTooManyPods(exchange, draft))
  if (forbidden) return forbidden
  warnings.push(
    ...warningsOf(kind, draft),
    ...(yield* podLimitWarnings(exchange, draft)),
    ...notSimulatedWarnings(kind, draft, undefined),
  )
  // A dry run skips this check, because upstream performs it in the storage layer, which a dry run never reaches.
  if (metadata.resourceVersion && !exchange.dryRun)
    return failure(500, undefined, "resourceVersion should not be set on objects to be created")
  return draft
}
