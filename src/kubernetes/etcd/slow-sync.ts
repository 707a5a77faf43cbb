// Raft's loop waits for each fsync, and a linearizable read passes through that loop. So a slow disk delays reads too.
import { millis, seconds } from "../../core/base/time.ts"
import type { Context } from "../../core/sim/types.ts"
import { log } from "./logging.ts"
import type { MemberState } from "./member.ts"

/** Simplified: an fsync holds up no read until it has taken this long. */
const usualSyncMax = millis(20)

export const isStalled = ({ syncing, syncStartedAt }: MemberState, { now }: Context): boolean =>
  syncing && now - syncStartedAt > usualSyncMax

export function warnOfSlowSync(state: MemberState, { now }: Context): void {
  const tookSeconds = (now - state.syncStartedAt) / seconds(1)
  if (tookSeconds > 1) log(state, "warn", "slow fdatasync", { took: `${tookSeconds}s`, "expected-duration": "1s" })
}
