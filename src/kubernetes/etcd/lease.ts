import { leaseExistsError, leaseNotFoundError, leaseTtlTooLargeError } from "./errors.ts"
import { type LeaseId, noLease } from "./key-value.ts"
import { beginWrite, commit, deleteRange, keysOf, type Lease, type MvccState } from "./mvcc.ts"

/** etcd's minimum TTL: 1.5 election timeouts of 1 s, rounded up. Shorter TTLs are raised to it. */
const ttlSecondsMin = 2
const ttlSecondsMax = 9_000_000_000

/** Grants a lease. Pass `noLease` to generate its ID. */
export function grant(
  state: MvccState,
  requestedId: LeaseId,
  ttlSeconds: number,
): Lease | typeof leaseExistsError | typeof leaseTtlTooLargeError {
  if (ttlSeconds > ttlSecondsMax) return leaseTtlTooLargeError
  const id = requestedId === noLease ? freeLease(state) : requestedId
  if (state.leases.has(id)) return leaseExistsError
  const lease: Lease = Object.freeze({ id, ttlSeconds: Math.max(ttlSeconds, ttlSecondsMin) })
  state.leases.set(id, lease)
  return lease
}

// Generates an unused lease ID from a counter. Real etcd derives it from the member ID and the clock, but a counter is
// equally unique and needs neither.
function freeLease(state: MvccState): LeaseId {
  do state.lastLease = (state.lastLease + 1) as LeaseId
  while (state.leases.has(state.lastLease))
  return state.lastLease
}

/** Revokes a lease and deletes its keys in one revision. A lease without keys creates no revision. */
export function revoke(state: MvccState, id: LeaseId): undefined | typeof leaseNotFoundError {
  if (!state.leases.delete(id)) return leaseNotFoundError
  const write = beginWrite(state)
  for (const key of keysOf(state, id)) deleteRange(state, write, { key })
  commit(state, write)
  return undefined
}
