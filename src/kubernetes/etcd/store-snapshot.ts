import { Table } from "../../core/base/table.ts"
import type { Change, KeyValue, Revision } from "./key-value.ts"
import type { Lease, MvccState } from "./mvcc.ts"

/** A store snapshot as plain data, for a message or a file. Its contents are frozen and shared. */
export interface StoreSnapshot extends Omit<MvccState, "live" | "deleted" | "log" | "leases" | "attached"> {
  readonly live: readonly KeyValue[]
  readonly deleted: readonly (readonly [key: string, revisions: readonly Revision[]])[]
  readonly log: readonly (readonly [revision: number, changes: readonly Change[]])[]
  readonly leases: readonly Lease[]
  readonly attached: readonly (readonly [string, string])[]
}

export const snapshotOfStore = ({ live, deleted, log, leases, attached, ...counts }: MvccState): StoreSnapshot => ({
  ...counts,
  live: live.values(),
  deleted: [...deleted.entries()],
  log: [...log.entries()],
  leases: leases.values(),
  attached: [...attached.entries()],
})

export const restoreStore = ({ live, deleted, log, leases, attached, ...counts }: StoreSnapshot): MvccState => ({
  ...counts,
  live: new Table(live.map((kv) => [kv.key, kv])),
  deleted: new Table(deleted),
  log: new Table(log),
  leases: new Table(leases.map((lease) => [lease.id, lease])),
  attached: new Table(attached),
})
