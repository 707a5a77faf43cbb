import { type Micros, millis, never, nextOnGrid } from "../../core/base/time.ts"
import type { Context } from "../../core/sim/types.ts"
import { expired, forget, nextExpiry } from "./lessor.ts"
import { expiryTimer } from "./raft/follower.ts"
import { propose } from "./log.ts"
import type { MemberState } from "./member.ts"

/** etcd's leader checks for expired leases every 500 ms, and revokes at most `revokedMax` each time. */
const checkInterval = millis(500)
const revokedMax = 500

/**
 * Sets the timer for the first periodic check that will find an expired lease. Earlier checks would find nothing, so
 * they are not simulated. Checks fall on multiples of `checkInterval` after the process's start.
 */
export function armExpiry(state: MemberState, context: Context): void {
  if (state.group.role !== "leader") return
  const next = nextExpiry(state.lessor)
  if (next === never) return context.cancel(expiryTimer)
  const checkAt = nextOnGrid(state.startedAt, checkInterval, Math.max(next - 1, context.now) as Micros)
  if (context.armed(expiryTimer) !== checkAt) context.backgroundTimer(expiryTimer, checkAt, { type: "etcd/leases" })
}

/**
 * Proposes revoking up to `revokedMax` expired leases. The member schedules the next check when its log is next synced.
 */
export function onExpiryTimer(state: MemberState, context: Context): void {
  for (const id of expired(state.lessor, context.now).slice(0, revokedMax)) {
    if (!propose(state, context, { type: "lease/revoke", id }, undefined)) break
    forget(state.lessor, id)
  }
}
