import { millis, plus, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { emptyLessor } from "../lessor.ts"
import { persist } from "../log.ts"
import { sendResponse, type MemberState } from "../member.ts"
import { logRaft } from "../logging.ts"
import { electionTimeout, type HeldMessage } from "./raft.ts"

/** The names of a follower's election timer and a leader's heartbeat timer. */
export const electionTimer = "election"
export const heartbeatTimer = "beat"
/** The leader's timer for checking lease expiry. */
export const expiryTimer = "leases"

/** etcd's `--heartbeat-interval`. */
export const heartbeatInterval = millis(100)
export const electionTicks = 10

/** Restarts the election timer with a random timeout, so that two members rarely campaign at once. */
export function resetElectionTimer(state: MemberState, context: Context): void {
  const { group } = state
  group.lastContactAt = context.now
  group.randomizedTimeout = (electionTimeout + heartbeatInterval * context.draw("election", electionTicks)) as Micros
  context.backgroundTimer(electionTimer, plus(context.now, group.randomizedTimeout), { type: "etcd/campaign" })
}

/**
 * Becomes a follower in `term`. `leader` is "" if it is not known yet. Returns whether the term is new, in which case
 * the term must be synced to disk before the member replies.
 */
export function becomeFollower(state: MemberState, context: Context, term: number, leader: string): boolean {
  const { group } = state
  const isNew = term > state.term
  if (isNew) {
    state.term = term
    group.vote = ""
  }
  if (isNew || group.role !== "follower") logRaft(state, `${state.id} became follower at term ${term}`)
  if (leader !== "" && leader !== state.leader)
    logRaft(state, `raft.node: ${state.id} elected leader ${leader} at term ${term}`)
  if (group.role === "leader") stepDown(state, context)
  group.role = "follower"
  group.votes.clear()
  state.leader = leader
  group.lastContactAt = context.now
  if (leader !== "") group.leaderSeenAt = context.now
  if (context.armed(electionTimer) === undefined) resetElectionTimer(state, context)
  return isNew
}

/** Discards the leader-only state, and fails the pending reads with "leader changed". */
function stepDown(state: MemberState, context: Context): void {
  const { group } = state
  group.progress.clear()
  state.lessor = emptyLessor()
  for (const timer of [heartbeatTimer, expiryTimer]) context.cancel(timer)
  const reads = group.reads.values()
  group.reads.clear()
  for (const { client, cause } of reads)
    context.onBehalf(cause, () => sendResponse(state, context, client, { error: "etcdserver: leader changed" }))
}

/**
 * Holds `response` until the write-ahead log has synced what it `needs`: the entries up to `index` and, with
 * `hardState`, the term and vote. An undefined `response` stands for a round of vote requests.
 */
export function sendAfterSync(
  state: MemberState,
  context: Context,
  response: HeldMessage["answer"],
  needs: { readonly hardState: boolean; readonly index: number },
): void {
  const { group } = state
  const sync = needs.hardState || needs.index > state.synced ? persist(state, context) : 0
  group.heldMessages.set(group.nextHeldId++, Object.freeze({ sync, index: needs.index, answer: response }))
}

/** Removes and returns the held messages whose state is now synced. */
export function takeSyncedMessages(state: MemberState): readonly HeldMessage[] {
  const { heldMessages } = state.group
  if (heldMessages.size === 0) return []
  const found = [...heldMessages.clone().entries()].filter(
    ([, { sync, index }]) => sync <= state.syncsDone && index <= state.synced,
  )
  for (const [number] of found) heldMessages.delete(number)
  return found.map(([, each]) => each)
}
