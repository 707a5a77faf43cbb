import { assert } from "../../core/base/assert.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Json } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import { type Change, endOf, type KeyRange, type KeyValue, type LeaseId, noLease, type Revision } from "./key-value.ts"
import { bytesOfVersion } from "./size.ts"

/**
 * etcd's multi-version (MVCC) store. Every revision since the last compaction can be read and watched. Live versions
 * are indexed by key, and changes by revision. Each change holds the version that it replaced, so an old revision is
 * read by walking back from the live version, and compaction only drops the start of `log`. The store is mutated in
 * place and cloned in O(1).
 * etcd itself keeps a B-tree from keys to revisions in memory, and the versions in bbolt.
 * https://etcd.io/docs/v3.6/learning/data_model/
 */
export interface MvccState {
  /** The newest revision. */
  revision: Revision
  /** The oldest revision that can be read or watched; 0 before the first compaction. */
  compacted: Revision
  /** The newest version of every key that exists. */
  live: Table<string, KeyValue>
  /** For each key, the revisions after `compacted` at which it was deleted, in ascending order. */
  deleted: Table<string, readonly Revision[]>
  /** The changes of each revision from `compacted` on, in the order in which the transaction made them. */
  log: Table<number, readonly Change[]>
  leases: Table<LeaseId, Lease>
  /** The keys that are attached to leases. Each entry's table key is built by {@link attachment}. */
  attached: Table<string, string>
  /** The highest automatically generated lease ID. */
  lastLease: LeaseId
  /** The approximate size of all readable versions. See `quota.ts`. */
  bytes: number
  /**
   * The highest value that `bytes` had just before a compaction. The larger of the two models the size of the database
   * file, which shrinks only when it is defragmented.
   */
  allocatedBytes: number
  /** The ID of the member that raised the NOSPACE alarm, or "" if there is no alarm. */
  alarm: string
}

/** A lease's replicated state. Only the leader knows its expiry time; see {@link Lessor}. */
export interface Lease {
  readonly id: LeaseId
  readonly ttlSeconds: number
}

export const emptyMvcc = (): MvccState => ({
  revision: 1 as Revision,
  compacted: 0 as Revision,
  live: new Table(),
  deleted: new Table(),
  log: new Table(),
  leases: new Table(),
  attached: new Table(),
  lastLease: noLease,
  bytes: 0,
  allocatedBytes: 0,
  alarm: "",
})

/** Returns an independent copy in O(1). */
export const cloneMvcc = (state: MvccState): MvccState => ({
  ...state,
  live: state.live.clone(),
  deleted: state.deleted.clone(),
  log: state.log.clone(),
  leases: state.leases.clone(),
  attached: state.attached.clone(),
})

/** An open write transaction. Its changes appear in `live` immediately, and become one revision on commit. */
export interface Write {
  readonly revision: Revision
  readonly changes: Change[]
}

export const beginWrite = (state: MvccState): Write => ({ revision: (state.revision + 1) as Revision, changes: [] })

/** Commits a transaction. One without changes creates no revision. */
export function commit(state: MvccState, write: Write): void {
  if (write.changes.length === 0) return
  state.log.set(write.revision, Object.freeze(write.changes))
  state.revision = write.revision
}

/** Writes one key and returns the previous version. A transaction may change a key at most once. O(log keys). */
export function put(state: MvccState, write: Write, key: string, value: Json, lease: LeaseId): KeyValue | null {
  assert(!write.changes.some((change) => change.kv.key === key), "a key changes twice in one revision", key)
  const previous = state.live.get(key) ?? null
  const kv: KeyValue = Object.freeze({
    key,
    value: deepFreeze(value),
    createRevision: previous ? previous.createRevision : write.revision,
    modRevision: write.revision,
    version: previous ? previous.version + 1 : 1,
    lease,
  })
  state.live.set(key, kv)
  state.bytes += bytesOfVersion(kv)
  attach(state, key, previous ? previous.lease : noLease, lease)
  write.changes.push(Object.freeze({ type: "put", kv, previous }))
  return previous
}

/** Deletes the keys in a range and returns their last versions, in key order. */
export function deleteRange(state: MvccState, write: Write, range: KeyRange): KeyValue[] {
  const previous = liveVersions(state, range)
  for (const kv of previous) deleteOne(state, write, kv)
  return previous
}

function deleteOne(state: MvccState, write: Write, previous: KeyValue): void {
  const { key } = previous
  assert(previous.modRevision !== write.revision, "a key changes twice in one revision", key)
  state.live.delete(key)
  state.deleted.set(key, Object.freeze([...(state.deleted.get(key) ?? []), write.revision]))
  attach(state, key, previous.lease, noLease)
  write.changes.push(Object.freeze({ type: "delete", kv: tombstone(key, write.revision), previous }))
}

function liveVersions(state: MvccState, range: KeyRange): KeyValue[] {
  if (range.rangeEnd !== undefined) return state.live.values(range.key, endOf(range))
  const kv = state.live.get(range.key)
  return kv ? [kv] : []
}

const tombstone = (key: string, modRevision: Revision): KeyValue =>
  Object.freeze({ key, value: null, createRevision: 0 as Revision, modRevision, version: 0, lease: noLease })

/** The key in `attached`, which sorts by lease and then by key. */
const attachment = (lease: LeaseId, key: string): string => `${lease}\0${key}`

function attach(state: MvccState, key: string, from: LeaseId, to: LeaseId): void {
  if (from === to) return
  if (from !== noLease) state.attached.delete(attachment(from, key))
  if (to !== noLease) state.attached.set(attachment(to, key), key)
}

/** The keys that are attached to a lease, sorted. */
export const keysOf = (state: MvccState, lease: LeaseId): string[] =>
  state.attached.values(attachment(lease, ""), `${lease}\u0001`)
