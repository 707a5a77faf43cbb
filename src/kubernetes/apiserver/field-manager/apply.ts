import { compare } from "../../../core/api/field-management/compare.ts"
import { applyConflict } from "../../../core/api/field-management/conflicts.ts"
import { entryFor, isSameWriter, type Entry } from "../../../core/api/field-management/entries.ts"
import { difference, setOfPaths, union, type FieldSet } from "../../../core/api/field-management/field-set.ts"
import type { MergeType } from "../../../core/api/field-management/merge-type.ts"
import { applyConfiguration, transfer, type Conflict } from "../../../core/api/field-management/ownership.ts"
import { whyMistyped } from "../../../core/api/field-management/type-errors.ts"
import { fieldsIn } from "../../../core/api/field-management/value-fields.ts"
import { goJson } from "../../../core/api/go-json.ts"
import { readJson } from "../../../core/api/json-text.ts"
import { parseApiVersion, type ApiObject, type Status } from "../../../core/api/meta.ts"
import { first } from "../../../core/api/path.ts"
import { badRequest, failure, isFailure } from "../../../core/api/status.ts"
import { formatTime, type Instant } from "../../../core/base/instant.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { equalJson, isObject, type JsonObject } from "../../../core/base/json.ts"
import { goName } from "../body.ts"
import { decodeWithSchema } from "../decode.ts"
import type { Exchange } from "../exchange.ts"
import { flag } from "../options.ts"
import { draftFrom } from "../system-fields.ts"
import { emptyObjectOf } from "./scope.ts"
import { scopeOfRequest, setEntries, storedEntries, writerOf } from "./track.ts"

const lastAppliedAnnotation = "kubectl.kubernetes.io/last-applied-configuration"
const annotationBytesMax = 256 * 1024
/** The manager that takes over from client-side apply without conflicts. */
const kubectlManager = "kubectl"
const metadataItself = setOfPaths(["metadata"])

/** The result of a server-side apply to `current`, as a draft with its `managedFields`. */
export function appliedDraft(exchange: Exchange, current: ApiObject | undefined, now: Instant): ApiObject | Status {
  const scope = scopeOfRequest(exchange)
  const type = scope.typeIn(scope.apiVersion) as MergeType
  const configuration = configurationOf(exchange, type)
  if ("refused" in configuration) return configuration.refused
  const writer = writerOf(exchange, "Apply")
  const live = current ?? emptyObjectOf(exchange.resource.kind)
  const before = entriesBefore(exchange, current, now)
  const previous = before.find((entry) => isSameWriter(entry, writer))
  const others = before.filter((entry) => entry !== previous)
  const applied = applyConfiguration(scope, live, configuration.value, previous, others)
  const isKubectl = writer.manager === kubectlManager
  const conflicts = isKubectl && current ? beyondLastApplied(applied.conflicts, current, type) : applied.conflicts
  if (conflicts.length > 0 && !flag(exchange.info.query, "force")) return applyConflict(conflicts)
  const refuse = (why: string): Status =>
    failure(
      500,
      undefined,
      `failed to convert new object (${described(configuration.value)}) to proper version: unable to convert unstructured object to ${groupVersionKind(configuration.value)}: ${why}`,
    )
  const decoded = decodeWithSchema(
    { ...exchange, body: { ...exchange.body, duplicates: [] } },
    applied.object,
    refuse,
    refuse,
  )
  if (!isFailure(decoded) && !decoded.metadata.name)
    return badRequest(
      `the name of the object (${exchange.info.name} based on URL) was undeterminable: name must be provided`,
    )
  const draft = isFailure(decoded) ? decoded : draftFrom(exchange, decoded)
  if (isFailure(draft)) return draft
  const fields = difference(applied.fields, metadataItself)
  const time = equalJson(live, applied.object) ? previous?.time : formatTime(now)
  setEntries(draft, fields ? [...applied.owners, entryFor(writer, fields, time)] : applied.owners)
  if (isKubectl) updateLastApplied(draft, configuration.value)
  return draft
}

/** The request's body, if it is a configuration of the resource's kind. */
function configurationOf(exchange: Exchange, type: MergeType): { value: JsonObject } | { refused: Status } {
  const { body, resource, info, warnings } = exchange
  const value = body.value ?? {}
  if (body.problem !== undefined)
    return { refused: badRequest(`error decoding YAML: error converting YAML to JSON: ${body.problem}`) }
  if (!isObject(value)) {
    const why = `json: cannot unmarshal ${goName(value)} into Go value of type map[string]interface {}`
    return { refused: badRequest(`error decoding YAML: error unmarshaling JSON: while decoding JSON: ${why}`) }
  }
  if (value["apiVersion"] !== resource.kind.apiVersion || value["kind"] !== resource.kind.kind)
    return { refused: badRequest(`invalid object type: ${groupVersionKind(value)}`) }
  if (isObject(value["metadata"]) && Array.isArray(value["metadata"]["managedFields"]))
    return { refused: badRequest("metadata.managedFields must be nil") }
  const mistyped = whyMistyped(value, type)
  if (mistyped)
    return {
      refused: failure(500, undefined, `failed to create typed patch object (${described(value)}): ${mistyped}`),
    }
  const validation = first(info.query, "fieldValidation")
  if (body.strictErrors.length > 0 && validation === "Strict")
    return {
      refused: badRequest(`error strict decoding YAML: error converting YAML to JSON: ${body.strictErrors.join("\n")}`),
    }
  if (validation !== "Ignore") warnings.push(...body.duplicates)
  return { value }
}

function groupVersionKind(object: JsonObject): string {
  const { group, version } = parseApiVersion(textAt(object, "apiVersion"))
  return `${group}/${version}, Kind=${textAt(object, "kind")}`
}

const described = (object: JsonObject): string =>
  `${textAt(object, "metadata", "namespace")}/${textAt(object, "metadata", "name")}; ${groupVersionKind(object)}`

/** The fields of an object that has no entries belong to the manager "before-first-apply". */
function entriesBefore(exchange: Exchange, current: ApiObject | undefined, now: Instant): readonly Entry[] {
  const stored = storedEntries(exchange, current)
  if (!current || stored.length > 0) return stored
  const empty = emptyObjectOf(exchange.resource.kind)
  const { changed } = transfer(scopeOfRequest(exchange), empty, current, [])
  const writer = { ...writerOf(exchange, "Update"), manager: "before-first-apply" }
  return changed ? [entryFor(writer, changed, formatTime(now))] : []
}

/** Fields that still have the value from the last client-side apply count as kubectl's, whichever manager is listed. */
function beyondLastApplied(
  conflicts: readonly Conflict<Entry>[],
  current: ApiObject,
  type: MergeType,
): readonly Conflict<Entry>[] {
  const read = readJson(current.metadata.annotations?.[lastAppliedAnnotation] ?? "")
  const last = "value" in read ? read.value : undefined
  if (!isObject(last) || last["apiVersion"] !== current.apiVersion || whyMistyped(last, type)) return conflicts
  const { changed, removed } = compare(last, current, type)
  const untouched = difference(fieldsIn(last, type), union(changed, removed))
  return conflicts.flatMap(({ owner, fields }) => {
    const left: FieldSet | undefined = difference(fields, untouched)
    return left ? [{ owner, fields: left }] : []
  })
}

/** Keeps the annotation of client-side apply current, so that a user can go back to client-side apply. */
function updateLastApplied({ metadata: { annotations } }: ApiObject, configuration: JsonObject): void {
  if (!annotations?.[lastAppliedAnnotation]) return
  const metadata = { ...(configuration["metadata"] as JsonObject | undefined) }
  if (isObject(metadata["annotations"])) {
    const { [lastAppliedAnnotation]: _previous, ...others } = metadata["annotations"]
    metadata["annotations"] = others
  }
  annotations[lastAppliedAnnotation] = `${goJson({ ...configuration, metadata })}\n`
  const bytes = Object.entries(annotations).reduce((sum, [name, text]) => sum + name.length + text.length, 0)
  if (bytes > annotationBytesMax) delete annotations[lastAppliedAnnotation]
}
