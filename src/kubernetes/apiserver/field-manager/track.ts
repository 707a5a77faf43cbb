import {
  entryFor,
  inStoredOrder,
  isSameOwnership,
  isSameWriter,
  readEntries,
  withCappedUpdaters,
  type Entry,
  type Writer,
} from "../../../core/api/field-management/entries.ts"
import { union, type FieldSet } from "../../../core/api/field-management/field-set.ts"
import { transfer, type Scope } from "../../../core/api/field-management/ownership.ts"
import { fittedTo } from "../../../core/api/field-management/value-fields.ts"
import type { ApiObject, ManagedFieldsEntry } from "../../../core/api/meta.ts"
import { first } from "../../../core/api/path.ts"
import { formatTime, type Instant } from "../../../core/base/instant.ts"
import { equalJson } from "../../../core/base/json.ts"
import { memoised } from "../../../core/base/memo.ts"
import type { Exchange } from "../exchange.ts"
import { emptyObjectOf, scopeOf } from "./scope.ts"

// Records in `metadata.managedFields` which fields a create, update or patch changed. Applies are in apply.ts.

/** "settled": the draft already has its entries, from an apply or from its Scale. */
export type Owners = "track" | "settled"

const managerLengthMax = 128

const managerOfAgent = memoised((userAgent) =>
  (userAgent.split("/")[0] ?? "").replaceAll(/[^ -~]/g, "").slice(0, managerLengthMax),
)

/** The manager is the `fieldManager` parameter, or else the program name in the User-Agent header. */
export function writerOf({ info, request, resource }: Exchange, operation: Entry["operation"]): Writer {
  const manager = first(info.query, "fieldManager") || managerOfAgent(request.headers["user-agent"] ?? "") || "unknown"
  return { manager, operation, apiVersion: resource.kind.apiVersion, subresource: info.subresource }
}

export const scopeOfRequest = ({ server, resource, info }: Exchange): Scope =>
  scopeOf(server.resources.registry, resource.kind, info.subresource)

/** The entries of a stored object. A custom kind's schema may have changed since they were written. */
export function storedEntries(exchange: Exchange, current: ApiObject | undefined): readonly Entry[] {
  const entries = (current?.metadata.managedFields ?? []) as readonly Entry[]
  if (!exchange.resource.kind.defined) return entries
  const scope = scopeOfRequest(exchange)
  return entries.map((entry) => ({ ...entry, fieldsV1: fittedTo(entry.fieldsV1, scope.typeIn(entry.apiVersion)) }))
}

export function setEntries({ metadata }: ApiObject, entries: readonly Entry[]): void {
  if (entries.length > 0) metadata.managedFields = entries.toSorted(inStoredOrder)
  else if (metadata.managedFields) delete metadata.managedFields
}

/** Makes the request's manager the owner of the fields in which `draft` differs from `current`. */
export function trackUpdate(exchange: Exchange, draft: ApiObject, current: ApiObject | undefined, now: Instant): void {
  const before = entriesToStartFrom(exchange, draft.metadata.managedFields, current)
  // An object whose entries were cleared is not tracked again until it is applied.
  if (current && before.length === 0) return setEntries(draft, [])
  const live = current ?? emptyObjectOf(exchange.resource.kind)
  const { changed, owners } = transfer(scopeOfRequest(exchange), live, draft, before)
  if (!changed) return setEntries(draft, owners)
  const writer = writerOf(exchange, "Update")
  const own = owners.find((entry) => isSameWriter(entry, writer))
  const entry = entryFor(writer, union(own?.fieldsV1, changed) as FieldSet, formatTime(now))
  setEntries(draft, withCappedUpdaters([...owners.filter((other) => other !== own), entry]))
}

/** A client may replace the entries, or clear them with `[{}]`, but not through a subresource. */
function entriesToStartFrom(
  exchange: Exchange,
  sent: readonly ManagedFieldsEntry[] | undefined,
  current: ApiObject | undefined,
): readonly Entry[] {
  const stored = storedEntries(exchange, current)
  if (!sent || exchange.info.subresource !== "" || equalJson(sent, current?.metadata.managedFields)) return stored
  if (sent.length <= 1 && Object.keys(sent[0] ?? {}).length === 0) return []
  const entries = readEntries(sent)
  return entries?.length ? entries : stored
}

/** A write that changes only the times of entries changes nothing, and so keeps the resourceVersion. */
export function keepTimesIfUnchanged(draft: ApiObject, current: ApiObject): void {
  const [entries, before] = [draft.metadata.managedFields, current.metadata.managedFields]
  if (!entries || !before || entries === before) return
  const untimed = { ...draft, metadata: { ...draft.metadata, managedFields: before } }
  if (equalJson(untimed, current) && isSameOwnership(entries as Entry[], before as Entry[]))
    draft.metadata.managedFields = before
}
