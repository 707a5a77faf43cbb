import { Table } from "../../core/base/table.ts"
import { type Micros, never, plus, seconds } from "../../core/base/time.ts"
import type { LeaseId } from "./key-value.ts"
import type { Lease, MvccState } from "./mvcc.ts"

/**
 * Tracks lease expiry times. Only the leader has them: renewals are not replicated, and a new leader resets every lease
 * to its full TTL. This is in-memory state outside the MVCC store, and is lost when the process exits.
 * https://etcd.io/docs/v3.6/learning/api/#lease-api
 */
export interface Lessor {
  expiryOf: Table<LeaseId, Micros>
  /** The leases that expire at an instant, in the order in which they were renewed. */
  expiring: Table<Micros, readonly LeaseId[]>
}

export const emptyLessor = (): Lessor => ({ expiryOf: new Table(), expiring: new Table() })

/**
 * Creates a new leader's lessor. Every lease gets its full TTL, plus `extend` (an election timeout) for the time
 * without a leader.
 */
export function promote(state: MvccState, now: Micros, extend: Micros): Lessor {
  const lessor = emptyLessor()
  for (const lease of state.leases.values()) renew(lessor, lease, plus(now, extend))
  return lessor
}

/** Restarts a lease's TTL from `now`, after a grant or keep-alive. */
export function renew(lessor: Lessor, lease: Lease, now: Micros): void {
  forget(lessor, lease.id)
  const at = plus(now, seconds(lease.ttlSeconds))
  lessor.expiryOf.set(lease.id, at)
  lessor.expiring.set(at, Object.freeze([...(lessor.expiring.get(at) ?? []), lease.id]))
}

/** Stops tracking a lease. */
export function forget(lessor: Lessor, id: LeaseId): void {
  const at = lessor.expiryOf.get(id)
  if (at === undefined) return
  lessor.expiryOf.delete(id)
  const others = (lessor.expiring.get(at) ?? []).filter((other) => other !== id)
  if (others.length > 0) lessor.expiring.set(at, Object.freeze(others))
  else lessor.expiring.delete(at)
}

/** When the next lease expires, or the constant `never` if there are no leases. */
export const nextExpiry = (lessor: Lessor): Micros => lessor.expiring.first()?.[0] ?? never

/** The leases that have expired by `now`, earliest first. They remain in the lessor until {@link forget} is called. */
export const expired = (lessor: Lessor, now: Micros): LeaseId[] =>
  lessor.expiring.values(undefined, plus(now, 1 as Micros)).flat()
