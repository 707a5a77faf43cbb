import type { Brand } from "../../core/base/brand.ts"
import type { Json } from "../../core/base/json.ts"

/** The version of the whole store. It starts at 1 and increases with every transaction that changes something. */
export type Revision = Brand<number, "Revision">
/** Lease IDs start at 1. */
export type LeaseId = Brand<number, "LeaseId">

export const noLease = 0 as LeaseId

/** One version of one key. `version` counts writes since the key was created, from 1. The value is opaque to the store. */
export interface KeyValue {
  readonly key: string
  readonly value: Json
  readonly createRevision: Revision
  readonly modRevision: Revision
  readonly version: number
  readonly lease: LeaseId
}

/**
 * A change to one key in one revision. As in etcd, a deletion's `kv` has only the key and the deletion's revision.
 * `previous` is the replaced version, or null if there was none or it has been compacted.
 */
export interface Change {
  readonly type: "put" | "delete"
  readonly kv: KeyValue
  readonly previous: KeyValue | null
}

/**
 * A single `key`, or with `rangeEnd` the keys in `key <= k < rangeEnd`. {@link everyKeyAfter} removes the upper bound.
 * Keys are ordered by UTF-16 code unit, which matches etcd's byte order for the ASCII keys that Kubernetes uses.
 */
export interface KeyRange {
  readonly key: string
  readonly rangeEnd?: string
}

/** The `rangeEnd` of a range with no upper bound. */
export const everyKeyAfter = "\0"

/** The exclusive upper bound of a range, or undefined if it has none. */
export function endOf(range: KeyRange): string | undefined {
  if (range.rangeEnd === undefined) return range.key + "\0"
  return range.rangeEnd === everyKeyAfter ? undefined : range.rangeEnd
}

export function contains(range: KeyRange, key: string): boolean {
  if (range.rangeEnd === undefined) return key === range.key
  return key >= range.key && (range.rangeEnd === everyKeyAfter || key < range.rangeEnd)
}
