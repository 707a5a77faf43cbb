import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import type { Definition as Defined } from "../../../core/api/custom-resources/definition.ts"
import type { Kind } from "../../../core/api/kind.ts"
import { collectionPath, objectPath } from "../../../core/api/path.ts"
import { assert } from "../../../core/base/assert.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { HttpRequest } from "../../../machine/net/http.ts"
import type { Names } from "./names.ts"
import type { ObservedWrite } from "./row.ts"

/**
 * A kubectl write from a recording of a real cluster, to be replayed in the simulation. Generated names are replaced by
 * numbered placeholders (see `Names`).
 */
export interface ReplayedWrite {
  /** Milliseconds since the beginning. */
  readonly t: number
  readonly method: HttpRequest["method"]
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly name: string
  readonly type: string
  /** The field validation query, such as "?fieldValidation=Strict"; "" if the request had none. */
  readonly query: string
  readonly body: Json | undefined
}

/** The body of a token request, which the recording leaves out. */
const tokenRequest: JsonObject = { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec: {} }

/**
 * Guesses a patch's content type, which the recording does not include. Only strategic merge patches contain `$`
 * directives.
 */
const patchType = (body: JsonObject | undefined): string =>
  `application/${body && JSON.stringify(body).includes('"$') ? "strategic-merge-patch" : "merge-patch"}+json`

const lastApplied = "kubectl.kubernetes.io/last-applied-configuration"
const methods: Readonly<Record<string, HttpRequest["method"]>> = {
  create: "POST",
  update: "PUT",
  patch: "PATCH",
  delete: "DELETE",
  deletecollection: "DELETE",
}

/**
 * Reconstructs the request behind a recorded write. Its body comes from the created object, from the recorded request
 * body, or else from the change that the write made.
 */
export function replayedWriteOf(
  {
    t,
    verb,
    resource: full,
    object,
    rv,
    query = "",
    body,
  }: {
    readonly t: number
    readonly query?: string
    readonly verb: string
    readonly resource: string
    readonly object: string
    readonly rv?: number | readonly number[]
    readonly body?: JsonObject
  },
  { after }: ObservedWrite,
  patches: ReadonlyMap<number, JsonObject>,
  names: Names,
): ReplayedWrite {
  const [resource = "", subresource = ""] = full.split("/")
  const [namespace = "", name = ""] = object.includes("/") ? object.split("/") : ["", object]
  const method = methods[verb] ?? "POST"
  const first = typeof rv === "number" ? rv : rv?.[0]
  const change = first === undefined ? undefined : patches.get(first)
  const sent =
    method === "POST"
      ? after && subresource === ""
        ? manifestOf(after)
        : (body ?? tokenRequest)
      : method === "PATCH" && change && !body
        ? withoutStatus(change)
        : body
  const validation = /fieldValidation=\w+/.exec(query)
  return {
    t,
    method,
    query: validation ? `?${validation[0]}` : "",
    resource,
    subresource,
    namespace,
    name: method === "POST" && subresource === "" ? "" : names.mask(name),
    type: method === "PATCH" ? patchType(body) : "application/json",
    body: sent && renamed(sent, (text) => names.mask(text)),
  }
}

/** The manifest that kubectl applied. For other creations, the object without its server-set fields. */
function manifestOf(object: JsonObject): JsonObject {
  const metadata = object["metadata"] as JsonObject
  const annotations = metadata["annotations"]
  const applied = isObject(annotations) ? annotations[lastApplied] : undefined
  if (typeof applied === "string") {
    const manifest = JSON.parse(applied) as JsonObject
    const given = manifest["metadata"] as JsonObject
    return {
      ...manifest,
      ...withRecordedAddress(manifest, object),
      metadata: { ...given, annotations: { ...(given["annotations"] as JsonObject), [lastApplied]: applied } },
    }
  }
  const { status: _status, ...rest } = object
  const {
    uid: _uid,
    resourceVersion: _revision,
    creationTimestamp: _created,
    generation: _generation,
    managedFields: _fields,
    ...own
  } = metadata
  return { ...rest, metadata: own }
}

/**
 * For a Service, returns a spec that requests the recorded cluster IP, which would otherwise be allocated at random.
 */
function withRecordedAddress({ kind, spec }: JsonObject, object: JsonObject): JsonObject {
  const { clusterIP, clusterIPs, ipFamilies } = (object["spec"] ?? {}) as JsonObject
  return kind === "Service" && clusterIP !== undefined && clusterIPs !== undefined && ipFamilies !== undefined
    ? { spec: { ...(spec as JsonObject), clusterIP, clusterIPs, ipFamilies } }
    : {}
}

function withoutStatus({ status: _status, metadata, ...rest }: JsonObject): JsonObject {
  const { generation: _generation, resourceVersion: _revision, ...own } = isObject(metadata) ? metadata : {}
  return { ...rest, ...(Object.keys(own).length > 0 ? { metadata: own } : {}) }
}

/** The request body, with the simulation's generated names. */
export const bodyOf = ({ body }: ReplayedWrite, names: Names): Json | undefined =>
  body && renamed(body, (text) => names.nameOf(text))

const renamed = (body: Json, rename: (text: string) => string): Json => JSON.parse(rename(JSON.stringify(body))) as Json

/** The request path, with the simulation's generated names. */
export function pathOf(
  { resource, subresource, namespace, name, query }: ReplayedWrite,
  names: Names,
  defined: readonly Served[],
): string {
  const kind = builtinRegistry.byName(resource) ?? defined.find(({ plural }) => plural === resource)
  assert(kind, `unknown resource ${resource}`)
  const own = names.nameOf(name)
  return (
    (name === ""
      ? collectionPath(kind, kind.namespaced ? namespace : undefined)
      : objectPath(kind, kind.namespaced ? namespace : undefined, own, subresource)) + query
  )
}

type Served = Pick<Kind, "group" | "version" | "plural" | "namespaced">

/** The resources that the CustomResourceDefinitions among the writes define. */
export function definedBy(replayedWrites: readonly ReplayedWrite[]): readonly Served[] {
  const specs = replayedWrites.flatMap(({ resource, method, body }) =>
    resource === "customresourcedefinitions" && method === "POST" && isObject(body)
      ? [body["spec"] as Defined["spec"]]
      : [],
  )
  return specs.map(({ group, scope, names, versions }) => ({
    group,
    version: versions[0]?.name ?? "",
    plural: names.plural,
    namespaced: scope === "Namespaced",
  }))
}
