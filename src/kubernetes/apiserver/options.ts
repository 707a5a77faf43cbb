import {
  forbidden,
  notSupported,
  required,
  invalid as invalidField,
  type FieldError,
} from "../../core/api/field-error.ts"
import { validateFieldManager } from "../../core/api/metadata.ts"
import type { Status } from "../../core/api/meta.ts"
import { first, type Query, type RequestInfo } from "../../core/api/path.ts"
import { decodeObject as decodeBySchema } from "../../core/api/schema/decode.ts"
import { badRequest, invalid, isFailure, unsupportedMediaType } from "../../core/api/status.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { applyType, mediaType, objectTypes, yamlType } from "./body.ts"
import { notRegistered, jsonParseError, notAnObjectError } from "./decode.ts"
import type { Exchange } from "./exchange.ts"

// Request options, from the query or, for deletions, from the body. Upstream: apimachinery's apis/meta/v1/validation.

export interface DeleteOptions {
  readonly gracePeriodSeconds?: number
  readonly propagationPolicy?: "Orphan" | "Background" | "Foreground"
  readonly orphanDependents?: boolean
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string }
  readonly dryRun?: readonly string[]
}

/** A 422 for invalid request options. `kind` is "CreateOptions", "ListOptions" and so on. */
export const invalidOptions = (kind: string, errors: readonly FieldError[]): Status =>
  invalid({ group: "meta.k8s.io", kind }, "", errors)

/**
 * Reads the delete options from the body, or from the query if the body is missing or empty. The two sources are never
 * combined.
 */
export function deleteOptions({ request, body: { value, problem }, info }: Exchange): DeleteOptions | Status {
  if (request.body !== undefined && !["", ...objectTypes].includes(mediaType(request)))
    return unsupportedMediaType(objectTypes)
  if (problem !== undefined) return badRequest(mediaType(request) === yamlType ? problem : jsonParseError(problem))
  const why = value === undefined ? undefined : notAnObjectError(value)
  if (why !== undefined) return badRequest(why)
  const options = isObject(value) && Object.keys(value).length > 0 ? fromBody(value) : fromQuery(info.query)
  if (isFailure(options)) return options
  const errors = errorsOfDelete(options)
  return errors.length > 0 ? invalidOptions("DeleteOptions", errors) : options
}

function fromBody(body: JsonObject): DeleteOptions | Status {
  const { kind = "DeleteOptions", apiVersion = "meta.k8s.io/v1" } = body
  if (kind !== "DeleteOptions") return badRequest(notRegistered(kind, apiVersion))
  const decoded = decodeBySchema("meta/v1/DeleteOptions", body)
  return decoded.ok ? (decoded.value.value as unknown as DeleteOptions) : badRequest(decoded.error)
}

function fromQuery(query: Query): DeleteOptions | Status {
  const grace = wholeNumber(query, "gracePeriodSeconds")
  if (isFailure(grace)) return grace
  const policy = first(query, "propagationPolicy") as DeleteOptions["propagationPolicy"]
  const orphan = flag(query, "orphanDependents")
  return {
    ...(grace === undefined ? {} : { gracePeriodSeconds: grace }),
    ...(policy ? { propagationPolicy: policy } : {}),
    ...(orphan === undefined ? {} : { orphanDependents: orphan }),
    dryRun: query["dryRun"] ?? [],
  }
}

const policies = ["Foreground", "Background", "Orphan"]

function errorsOfDelete({ propagationPolicy, orphanDependents, dryRun = [] }: DeleteOptions): FieldError[] {
  const errors: FieldError[] = []
  if (propagationPolicy !== undefined && orphanDependents !== undefined)
    errors.push(
      invalidField(
        "propagationPolicy",
        propagationPolicy,
        "orphanDependents and deletionPropagation cannot be both set",
      ),
    )
  if (propagationPolicy !== undefined && !policies.includes(propagationPolicy))
    errors.push(notSupported("propagationPolicy", propagationPolicy, [...policies, "nil"]))
  return [...errors, ...errorsOfDryRun(dryRun)]
}

const errorsOfDryRun = (dryRun: readonly string[]): FieldError[] =>
  dryRun.every((each) => each === "All") ? [] : [notSupported("dryRun", dryRun, ["All"])]

const kinds: Readonly<Record<string, string>> = {
  create: "CreateOptions",
  update: "UpdateOptions",
  patch: "PatchOptions",
}
const validations = ["", "Ignore", "Strict", "Warn"]

/**
 * Validates the query options of a create, update or patch, and returns whether it is a dry run. Deletions have their
 * own options.
 */
export function readDryRun({ verb, query }: RequestInfo, request: HttpRequest): boolean | Status {
  const kind = kinds[verb]
  const isApply = verb === "patch" && mediaType(request) === applyType
  if (kind === undefined || (Object.keys(query).length === 0 && !isApply)) return false
  const dryRun = query["dryRun"] ?? []
  const validation = first(query, "fieldValidation") ?? ""
  const manager = first(query, "fieldManager") ?? ""
  const isForced = verb === "patch" && query["force"] !== undefined
  const errors = [
    ...(isApply && manager === "" ? [required("fieldManager", "is required for apply patch")] : []),
    ...(isForced && !isApply ? [forbidden("force", "may not be specified for non-apply patch")] : []),
    ...validateFieldManager(manager, "fieldManager"),
    ...errorsOfDryRun(dryRun),
    ...(validations.includes(validation) ? [] : [notSupported("fieldValidation", validation, validations)]),
  ]
  return errors.length > 0 ? invalidOptions(kind, errors) : dryRun.length > 0
}

/** Parses a boolean parameter as Go's conversion does: only "false" and "0" are false. Undefined if absent. */
export function flag(query: Query, name: string): boolean | undefined {
  const text = first(query, name)
  return text === undefined ? undefined : text !== "0" && text.toLowerCase() !== "false"
}

/** Parses an integer parameter. Undefined if absent. */
export function wholeNumber(query: Query, name: string): number | Status | undefined {
  const text = first(query, name)
  if (text === undefined) return undefined
  return /^[+-]?\d+$/.test(text)
    ? Number(text)
    : badRequest(`strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`)
}
