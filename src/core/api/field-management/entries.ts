import { equalJson } from "../../base/json.ts"
import type { ManagedFieldsEntry } from "../meta.ts"
import { hasChildren, readFieldSet, union, type FieldSet } from "./field-set.ts"

/** A valid entry of `metadata.managedFields`. */
export interface Entry {
  readonly manager?: string
  readonly operation: "Apply" | "Update"
  readonly apiVersion: string
  readonly time?: string
  readonly fieldsType: "FieldsV1"
  readonly fieldsV1: FieldSet
  readonly subresource?: string
}

/** The manager, operation and subresource of a write. */
export type Writer = Pick<Entry, "manager" | "operation" | "apiVersion" | "subresource">

/** An applier has one entry for all versions; an updater has one for each. */
export const isSameWriter = (a: Writer, b: Writer): boolean =>
  a.manager === b.manager &&
  a.operation === b.operation &&
  (a.subresource ?? "") === (b.subresource ?? "") &&
  (a.operation === "Apply" || a.apiVersion === b.apiVersion)

export function entryFor(writer: Writer, fieldsV1: FieldSet, time: string | undefined): Entry {
  const { manager = "", operation, apiVersion, subresource } = writer
  const entry: Entry =
    time === undefined
      ? { manager, operation, apiVersion, fieldsType: "FieldsV1", fieldsV1 }
      : { manager, operation, apiVersion, time, fieldsType: "FieldsV1", fieldsV1 }
  return subresource ? { ...entry, subresource } : entry
}

/** The entries that a client sent; undefined if one is malformed. */
export function readEntries(given: readonly ManagedFieldsEntry[]): Entry[] | undefined {
  let entries: Entry[] = []
  for (const each of given) {
    const fields = readFieldSet(each.fieldsV1 ?? {})
    const isOperation = each.operation === "Apply" || each.operation === "Update"
    if (!fields || !isOperation || !each.apiVersion || each.fieldsType !== "FieldsV1") return undefined
    const entry = entryFor(each as Writer, fields, each.time)
    entries = entries.filter((other) => !isSameWriter(other, entry))
    if (hasChildren(fields)) entries.push(entry)
  }
  return entries
}

const byText = (a = "", b = ""): number => (a < b ? -1 : a > b ? 1 : 0)

export const inStoredOrder = (a: Entry, b: Entry): number =>
  byText(a.operation, b.operation) ||
  byText(a.time, b.time) ||
  byText(a.manager, b.manager) ||
  byText(a.apiVersion, b.apiVersion) ||
  byText(a.subresource, b.subresource)

const updatersMax = 10

/** Merges the oldest Update entries into "ancient-changes" until at most ten are left. */
export function withCappedUpdaters(entries: Entry[]): Entry[] {
  if (entries.length <= updatersMax) return entries
  const updaters = entries.filter(({ operation }) => operation === "Update").toSorted(inStoredOrder)
  const oldest = new Map<string, Entry>()
  const kept = new Set(entries)
  let excess = updaters.length - updatersMax
  for (const entry of updaters) {
    if (excess <= 0) break
    const { apiVersion } = entry
    const first = oldest.get(apiVersion)
    if (!first) {
      oldest.set(apiVersion, entry)
      continue
    }
    const writer: Writer = { manager: "ancient-changes", operation: "Update", apiVersion }
    const merged = entryFor(writer, union(first.fieldsV1, entry.fieldsV1) as FieldSet, entry.time)
    kept.delete(first)
    kept.delete(entry)
    kept.add(merged)
    oldest.set(apiVersion, merged)
    excess--
  }
  return [...kept]
}

/** Whether two lists give the same fields to the same writers, whatever their times. */
export const isSameOwnership = (a: readonly Entry[], b: readonly Entry[]): boolean =>
  a.length === b.length &&
  a.every((entry) =>
    b.some(
      (other) =>
        isSameWriter(entry, other) &&
        entry.apiVersion === other.apiVersion &&
        equalJson(entry.fieldsV1, other.fieldsV1),
    ),
  )
