import { assert } from "../base/assert.ts"
import type { FieldError } from "./field-error.ts"
import { aggregateText } from "./field-error.ts"
import { goQuote } from "./go-text.ts"
import { groupResourceText } from "./meta.ts"
import type { GroupKind, GroupResource, Status, StatusDetails, StatusReason } from "./meta.ts"

/**
 * Creates an error Status, as in apimachinery's api/errors. A Status is a JSON value that handlers return instead of an
 * object.
 */
export function failure(
  code: number,
  reason: StatusReason | undefined,
  message: string,
  details?: StatusDetails,
): Status {
  const status: Status = { kind: "Status", apiVersion: "v1", metadata: {}, status: "Failure", message, code }
  if (reason) status.reason = reason
  if (details) status.details = details
  return status
}

const isStatus = (value: unknown): value is Status =>
  typeof value === "object" &&
  value !== null &&
  (value as Status).kind === "Status" &&
  (value as Status).apiVersion === "v1"

export const isFailure = (value: unknown): value is Status => isStatus(value) && value.status === "Failure"

const about = (resource: GroupResource, name: string): StatusDetails => {
  const details: StatusDetails = {}
  if (name) details.name = name
  if (resource.group) details.group = resource.group
  if (resource.resource) details.kind = resource.resource
  return details
}
const named = (resource: GroupResource, name: string): string => `${groupResourceText(resource)} ${goQuote(name)}`

export const notFound = (resource: GroupResource, name: string): Status =>
  failure(404, "NotFound", `${named(resource, name)} not found`, about(resource, name))

/** The 404 for a path that matches no resource. */
export const noSuchResource = (): Status =>
  failure(404, "NotFound", "the server could not find the requested resource", {})

export const alreadyExists = (resource: GroupResource, name: string): Status =>
  failure(409, "AlreadyExists", `${named(resource, name)} already exists`, about(resource, name))

/** The error when every name generated from `generateName` was already taken. The client may simply retry. */
export const generateNameConflict = (resource: GroupResource, name: string, retryAfterSeconds = 1): Status =>
  failure(
    409,
    "AlreadyExists",
    `${named(resource, name)} already exists, the server was not able to generate a unique name for the object`,
    {
      ...about(resource, name),
      retryAfterSeconds,
    },
  )

const modifiedMessage = "the object has been modified; please apply your changes to the latest version and try again"

export const conflict = (resource: GroupResource, name: string, why = modifiedMessage): Status =>
  failure(409, "Conflict", `Operation cannot be fulfilled on ${named(resource, name)}: ${why}`, about(resource, name))

/** A 422. The causes keep the order of `errors`, and the message lists each distinct text once. */
export function invalid(kind: GroupKind, name: string, errors: readonly FieldError[]): Status {
  assert(errors.length > 0, "an Invalid status needs at least one field error")
  const listed = aggregateText(errors)
  const causes = errors.map(({ type, field, body }) => ({ reason: type, message: body, field: field || "<nil>" }))
  const details: StatusDetails = { ...about({ group: kind.group, resource: kind.kind }, name), causes }
  return failure(
    422,
    "Invalid",
    `${named({ group: kind.group, resource: kind.kind }, name)} is invalid: ${listed}`,
    details,
  )
}

export const badRequest = (message: string): Status => failure(400, "BadRequest", message)

export const unauthorized = (message = "Unauthorized"): Status => failure(401, "Unauthorized", message)

/** The 403 for a forbidden request. `name` is "" for whole collections. */
export function forbidden(resource: GroupResource, name: string, why: string): Status {
  const subject =
    resource.resource === ""
      ? "forbidden"
      : `${name ? named(resource, name) : groupResourceText(resource)} is forbidden`
  return failure(403, "Forbidden", `${subject}: ${why}`, about(resource, name))
}

/** The 410 for a watch or list from a compacted revision. */
export const expired = (message: string): Status => failure(410, "Expired", message)

/** The error event for a watch whose revision is no longer in the watch cache. */
export const watchTooOld = (requested: string | number, oldest: string | number): Status =>
  expired(`too old resource version: ${requested} (${oldest})`)

/** The 410 for a continue token older than etcd's compaction. It carries a new token to continue with. */
export const continueExpired = (token: string): Status => ({
  ...expired(
    "The provided continue parameter is too old to display a consistent list result. You can start a new list without " +
      "the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing " +
      "with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the " +
      "time the first chunk was returned and now may show up in the list.",
  ),
  metadata: { continue: token },
})

/** The error for a get or list at a revision that the server has not reached. */
export const tooLargeResourceVersion = (
  requested: string | number,
  current: string | number,
  retryAfterSeconds = 1,
): Status =>
  failure(504, "Timeout", `Timeout: Too large resource version: ${requested}, current: ${current}`, {
    causes: [{ reason: "ResourceVersionTooLarge", message: "Too large resource version" }],
    retryAfterSeconds,
  })

/** The 405 for a path that supports only other methods, in the wording of upstream's router. */
export const methodNotAllowed = (): Status =>
  failure(405, "MethodNotAllowed", "the server does not allow this method on the requested resource", {})

export const unsupportedMediaType = (accepted: readonly string[]): Status =>
  failure(
    415,
    "UnsupportedMediaType",
    `the body of the request was in an unknown format - accepted media types include: ${accepted.join(", ")}`,
  )

/** The 415 in the wording of upstream's router. */
export const routeUnsupported = (): Status => failure(415, "UnsupportedMediaType", "415: Unsupported Media Type", {})

/**
 * The 406 when no acceptable media type is available. `routeNotAcceptable` has the wording of upstream's HTTP router,
 * and `notAcceptable` that of its content negotiation.
 */
export const routeNotAcceptable = (available: readonly string[]): Status =>
  failure(406, "NotAcceptable", `406: Not Acceptable\n\nAvailable representations: ${available.join(", ")}`, {})
export const notAcceptable = (accepted: readonly string[]): Status =>
  failure(406, "NotAcceptable", `only the following media types are accepted: ${accepted.join(", ")}`)

export const requestEntityTooLarge = (bytesMax: number): Status =>
  failure(413, "RequestEntityTooLarge", `Request entity too large: limit is ${bytesMax}`)

export const tooManyRequests = (message: string, retryAfterSeconds: number): Status =>
  failure(429, "TooManyRequests", message, { retryAfterSeconds })

export const timeout = (message: string, retryAfterSeconds = 0): Status =>
  failure(504, "Timeout", `Timeout: ${message}`, retryAfterSeconds ? { retryAfterSeconds } : {})

/** A 500 with the reason InternalError. */
export const internal = (message: string): Status =>
  failure(500, "InternalError", `Internal error occurred: ${message}`, { causes: [{ message }] })

/** The response to a delete that removed the object immediately. */
export const deleted = (resource: GroupResource, name: string, uid: string | undefined): Status => {
  const details: StatusDetails = about(resource, name)
  if (uid) details.uid = uid
  return { kind: "Status", apiVersion: "v1", metadata: {}, status: "Success", details }
}
