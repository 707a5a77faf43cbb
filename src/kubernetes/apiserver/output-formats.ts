import type { Instant } from "../../core/base/instant.ts"
import type { Column, Kind } from "../../core/api/kind.ts"
import { scale } from "../../core/api/kinds/subresources.ts"
import type { ApiObject, List, ObjectMeta, Status, WatchEvent } from "../../core/api/meta.ts"
import { first, type RequestInfo } from "../../core/api/path.ts"
import { decodeObject } from "../../core/api/schema/decode.ts"
import { badRequest, failure } from "../../core/api/status.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { cacheHash } from "../../core/base/hash.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import type { Media } from "./negotiate.ts"
import type { Resource } from "./resources.ts"

/** An output format that a client requests instead of plain objects: a Table, or only their metadata. */
export interface OutputFormat {
  readonly kind: "Table" | "PartialObjectMetadata" | "PartialObjectMetadataList"
  readonly version: string
  /** How much of its object each row embeds. */
  readonly include: Include
}

type Include = "None" | "Metadata" | "Object"
const includes: readonly string[] = ["None", "Metadata", "Object"]

const kinds: readonly string[] = ["Table", "PartialObjectMetadata", "PartialObjectMetadataList"]

/** Whether the server can convert objects to this kind. */
export const isOutputFormat = ({
  group,
  version,
  kind,
}: {
  readonly group: string
  readonly version: string
  readonly kind: string
}): boolean => group === "meta.k8s.io" && (version === "v1" || version === "v1beta1") && kinds.includes(kind)

/** The output format that the client requested, if any, or a Status if the request is invalid. */
export function outputFormatOf(
  { as }: Media,
  { query, verb }: RequestInfo,
  kind: Kind,
): OutputFormat | undefined | Status {
  if (!as) return undefined
  const include = first(query, "includeObject") || "Metadata"
  if (as.kind === "Table" && !includes.includes(include)) {
    return badRequest(
      `Unable to convert to Table as requested: includeObject: Invalid value: ${JSON.stringify(include)}: must be 'Metadata', 'Object', 'None', or empty`,
    )
  }
  if (verb === "watch" && as.kind === "PartialObjectMetadataList")
    return listMismatch(as.kind, "not a list", kind, kind.kind)
  return { kind: as.kind as OutputFormat["kind"], version: as.version, include: include as Include }
}

/** The 406 for a mismatch between list and object. Upstream's message names the Go type. */
const listMismatch = (requested: string, what: string, kind: Kind, name: string): Status =>
  failure(
    406,
    "NotAcceptable",
    `you requested ${requested}, but the requested object is ${what} (*${goPackage(kind)}.${name})`,
  )

/** The upstream Go package of a kind, as error messages name it. */
export const goPackage = ({ group }: Kind): string => group.split(".")[0] || "core"

/** Converts a response body to the output format. A Status is left unchanged. */
export function convertBody({ kind }: Resource, format: OutputFormat, body: JsonObject, now: Instant): Json | Status {
  if (body["kind"] === "Status") return body
  const isList = Array.isArray(body["items"])
  if (format.kind === "PartialObjectMetadata")
    return isList ? listMismatch(format.kind, "a list", kind, kind.listKind) : partial(format, body as ApiObject)
  if (format.kind === "PartialObjectMetadataList") {
    if (!isList) return listMismatch(format.kind, "not a list", kind, kind.kind)
    const { metadata, items } = body as List<ApiObject>
    return {
      kind: format.kind,
      apiVersion: apiVersionOf(format),
      metadata,
      items: items.map((item) => partial(format, item)),
    }
  }
  const printed = body["kind"] === scale.kind ? (scale as Kind) : kind
  if (!isList) {
    const object = body as ApiObject
    return table(printed, format, versionOf(object.metadata), [object], now, true)
  }
  const { metadata, items } = body as List<ApiObject>
  return table(printed, format, metadata, items, now, true)
}

/**
 * Converts a watch event to the output format. `heading` is true for the one Table that includes the column
 * definitions.
 */
export function convertEvent(
  { kind }: Resource,
  format: OutputFormat,
  event: WatchEvent,
  now: Instant,
  heading: boolean,
): WatchEvent {
  if (event.type === "ERROR") return event
  const { object } = event
  const converted =
    format.kind === "Table"
      ? table(kind, format, versionOf(object.metadata), [object], now, heading)
      : partial(format, object)
  return deepFreeze({ type: event.type, object: converted as ApiObject })
}

const apiVersionOf = ({ version }: OutputFormat): string => `meta.k8s.io/${version}`
const versionOf = ({ resourceVersion }: ObjectMeta): JsonObject => (resourceVersion ? { resourceVersion } : {})

/** Cached per object, because clients request Tables with a thousand rows repeatedly. */
const partials = new WeakMap<ApiObject, Map<string, JsonObject>>()

function partial(format: OutputFormat, object: ApiObject): JsonObject {
  const known = partials.get(object) ?? new Map<string, JsonObject>()
  partials.set(object, known)
  const before = known.get(format.version)
  if (before) return before
  const made: JsonObject = deepFreeze({
    kind: "PartialObjectMetadata",
    apiVersion: apiVersionOf(format),
    metadata: object.metadata,
  })
  cacheHash(made)
  known.set(format.version, made)
  return made
}

function table(
  kind: Kind,
  format: OutputFormat,
  metadata: JsonObject,
  objects: readonly ApiObject[],
  now: Instant,
  heading: boolean,
): JsonObject {
  const rows = objects.map((object) => rowOf(kind, format, object, now))
  return {
    kind: "Table",
    apiVersion: apiVersionOf(format),
    metadata,
    columnDefinitions: heading ? kind.columns.map(definitionOf) : null,
    rows,
  }
}

const definitionOf = ({ name, type, format, description, priority }: Column<ApiObject>): JsonObject => ({
  name,
  type,
  format,
  description,
  priority,
})

function rowOf(kind: Kind, format: OutputFormat, object: ApiObject, now: Instant): JsonObject {
  const included = format.include === "None" ? null : format.include === "Object" ? object : partial(format, object)
  const conditions = kind.kind === "Pod" ? completion(object) : undefined
  // A bookmark's object has only a resourceVersion, so compute its row's cells from an empty object of the kind.
  const printed = object.metadata.name === undefined ? emptyOf(kind) : object
  return {
    cells: kind.columns.map((column) => column.of(printed, now)),
    ...(conditions ? { conditions } : {}),
    object: included,
  }
}

function emptyOf({ kind, apiVersion, schema }: Kind): ApiObject {
  const decoded = decodeObject(schema, { apiVersion, kind, metadata: {} })
  return { ...(decoded.ok ? decoded.value.value : { apiVersion, kind }), metadata: { name: "" } }
}

/** The row condition of a finished Pod, which clients can use to hide its row. */
function completion({ status }: ApiObject & { readonly status?: { readonly phase?: string } }): Json | undefined {
  const reason = status?.phase
  if (reason !== "Succeeded" && reason !== "Failed") return undefined
  return [
    {
      type: "Completed",
      status: "True",
      reason,
      message: reason === "Failed" ? "The pod failed." : "The pod has completed successfully.",
    },
  ]
}
