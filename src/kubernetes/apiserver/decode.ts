import { draftOf } from "../../core/api/draft.ts"
import { parseApiVersion, type ApiObject, type Status } from "../../core/api/meta.ts"
import { keyPaths } from "../../core/api/json-text.ts"
import { first } from "../../core/api/path.ts"
import { decodeObject as decodeBySchema, strictError, unknownField } from "../../core/api/schema/decode.ts"
import { badRequest, requestEntityTooLarge, unsupportedMediaType } from "../../core/api/status.ts"
import { isSharedItem } from "../../core/base/freeze.ts"
import { isObject, whyNotJson, type Json, type JsonObject } from "../../core/base/json.ts"
import { derived } from "../../core/base/memo.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { goName, mediaType, objectTypes, yamlType } from "./body.ts"
import type { Exchange } from "./exchange.ts"
import { goPackage } from "./output-formats.ts"

/**
 * Rejects a body that is too large or is not a JSON value, before it is decoded. A text body counts as a JSON string,
 * so its syntax is not checked here.
 */
export function checkBody({ body, headers }: HttpRequest, bytesMax: number): Status | undefined {
  if (Number(headers["content-length"] ?? 0) > bytesMax) return requestEntityTooLarge(bytesMax)
  if (body === undefined) return undefined
  const bytes = jsonBytes(body, 0)
  if (bytes < 0) return badRequest(`the body of the request is not JSON: ${whyNotJson(body) ?? "nested too deeply"}`)
  return bytes > bytesMax ? requestEntityTooLarge(bytesMax) : undefined
}

const depthMax = 100

/**
 * The approximate size of a value as JSON text, counting each character as one byte. Negative if the value is not JSON.
 */
function jsonBytes(value: unknown, depth: number): number {
  if (typeof value === "string") return value.length + 2
  if (typeof value === "number") return Number.isFinite(value) ? 4 : -1
  if (value === null || typeof value === "boolean") return 4
  if (typeof value !== "object" || depth > depthMax) return -1
  return Array.isArray(value) ? arrayBytes(value, depth) : recordBytes(value as Record<string, unknown>, depth)
}

const sharedDepthMax = 5
const sharedBytes = derived((item: object): number => jsonBytes(item, sharedDepthMax))

function arrayBytes(items: readonly unknown[], depth: number): number {
  let bytes = 2 + items.length
  for (const item of items) {
    const more = depth < sharedDepthMax && isSharedItem(item, items) ? sharedBytes(item) : jsonBytes(item, depth + 1)
    if (more < 0) return -1
    bytes += more
  }
  return bytes
}

function recordBytes(record: Record<string, unknown>, depth: number): number {
  const prototype: unknown = Object.getPrototypeOf(record)
  if (prototype !== Object.prototype && prototype !== null) return -1
  let bytes = 2
  for (const key in record) {
    const more = jsonBytes(record[key], depth + 1)
    if (more < 0) return -1
    bytes += key.length + 4 + more
  }
  return bytes
}

/**
 * Decodes the body as the kind in the path. The body may omit kind and apiVersion, but must not specify different ones.
 */
export function decodeObject(exchange: Exchange): ApiObject | Status {
  const { request, resource, body } = exchange
  const type = mediaType(request)
  if (type !== "" && !objectTypes.includes(type)) return unsupportedMediaType(objectTypes)
  const { kind } = resource
  const why =
    body.problem === undefined
      ? notAnObjectError(body.value)
      : type === yamlType
        ? body.problem
        : jsonParseError(body.problem)
  if (why !== undefined)
    return badRequest(
      `the object provided is unrecognized (must be of type ${kind.kind}): ${why} (${body.beginning()})`,
    )
  const value = (body.value ?? {}) as JsonObject
  const unfit = kind.defined?.checkTypeMeta(value, body.beginning())
  if (unfit) return unfit
  const { kind: name = kind.kind, apiVersion = kind.apiVersion } = value
  if (typeof name !== "string" || typeof apiVersion !== "string")
    return badRequest(
      jsonParseError("json: cannot unmarshal the object's kind and apiVersion into Go values of type string"),
    )
  const { version } = apiVersion === kind.apiVersion ? kind : parseApiVersion(apiVersion)
  const refuse = (because: string): Status =>
    badRequest(`${name} in version "${version}" cannot be handled as a ${kind.kind}: ${because}`)
  if (apiVersion === kind.apiVersion && name === kind.kind) return decodeWithSchema(exchange, value, refuse, refuse)
  if (!exchange.server.resources.registry.byKind(apiVersion, name)) return refuse(notRegistered(name, apiVersion))
  if (name === kind.kind)
    return badRequest(
      `the API version in the data (${apiVersion}) does not match the expected API version (${kind.apiVersion})`,
    )
  return refuse(`converting (${version}.${name}) to (${goPackage(kind)}.${kind.kind}): unknown conversion`)
}

/** The error for an unknown kind. Like upstream's message, it includes a Go source location. */
export const notRegistered = (kind: Json, apiVersion: Json): string =>
  `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/runtime/scheme.go:111"`

/** The error message for a body that is not JSON. */
export const jsonParseError = (problem: string): string => `couldn't get version/kind; json parse error: ${problem}`

/** Why a body is not an object. A missing body is invalid JSON, while null counts as an empty object. */
export function notAnObjectError(value: Json | undefined): string | undefined {
  if (value === undefined) return jsonParseError("unexpected end of JSON input")
  if (value === null || isObject(value)) return undefined
  return jsonParseError(
    `json: cannot unmarshal ${goName(value)} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`,
  )
}

/**
 * Decodes an object with its kind's schema and drops unknown fields. `?fieldValidation` decides whether unknown and
 * duplicate fields cause an error (Strict), a warning (Warn, the default) or nothing (Ignore).
 * https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation
 */
export function decodeWithSchema(
  exchange: Exchange,
  object: Json,
  refuseType: (why: string) => Status,
  refuseField: (why: string) => Status,
): ApiObject | Status {
  const { resource, info, warnings, body } = exchange
  const { schema, defined } = resource.kind
  if (schema === "" && !defined) return draftOf(object) as ApiObject
  const decoded = defined ? defined.read(object as JsonObject) : decodeBySchema(schema, object)
  if (!decoded.ok) return refuseType(decoded.error)
  const { value, unknownFields } = decoded.value
  if (unknownFields.length + body.duplicates.length === 0) return value
  const validation = first(info.query, "fieldValidation")
  const ordered = !defined && object === body.value ? inTextOrder(exchange, unknownFields) : undefined
  if (validation === "Strict")
    return refuseField(ordered ? strictError(ordered, []) : strictError(body.strictErrors, unknownFields))
  if (validation !== "Ignore") warnings.push(...(ordered ?? [...body.duplicates, ...unknownFields.map(unknownField)]))
  return value
}

/**
 * The messages for unknown and duplicate fields, in the order of the body's text, as Go's single-pass JSON decoder
 * reports them. Returns undefined unless the body is JSON text with duplicate fields.
 */
function inTextOrder({ request, body }: Exchange, unknownFields: readonly string[]): string[] | undefined {
  if (body.duplicates.length === 0 || typeof request.body !== "string" || mediaType(request) === yamlType)
    return undefined
  const unknown = new Set(unknownFields)
  const seen = new Set<string>()
  const messages = new Set<string>()
  for (const path of keyPaths(request.body)) {
    const repeated = `duplicate field ${JSON.stringify(path)}`
    if (unknown.has(path)) messages.add(unknownField(path))
    else if (seen.has(path) && body.duplicates.includes(repeated)) messages.add(repeated)
    seen.add(path)
  }
  return [...messages]
}
