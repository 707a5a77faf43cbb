import { millis, plus, type Micros } from "../../base/time.ts"
import type { Context } from "../../sim/types.ts"
import { emptyLessor } from "../lessor.ts"
import { persist } from "../log.ts"
import { answer, type MemberState } from "../member.ts"
import { logRaft } from "../logging.ts"
import { electionTimeout, type Owed } from "./raft.ts"

/** The names of a follower's election timer and a leader's heartbeat timer. */
export const electionTimer = "election"
export const beatTimer = "beat"
/** The leader's timer for checking lease expiry. */
export const expiryTimer = "leases"

/** etcd's `--heartbeat-interval`. */
export const tick = millis(100)
export const electionTicks = 10

/** Restarts the election timer with a random timeout, so that two members rarely campaign at once. */
export function wait(state: MemberState, context: Context): void {
  const { group } = state
  group.heardAt = context.now
  group.patience = (electionTimeout + tick * context.draw("election", electionTicks)) as Micros
  context.round(electionTimer, plus(context.now, group.patience), { type: "etcd/campaign" })
}

/**
 * Becomes a follower in `term`. `leader` is "" if it is not known yet. Returns whether the term is new, in which case
 * it must be synced before any message is sent.
 */
export function follow(state: MemberState, context: Context, term: number, leader: string): boolean {
  const { group } = state
  const isNew = term > state.term
  if (isNew) {
    state.term = term
    group.vote = ""
  }
  if (isNew || group.role !== "follower") logRaft(state, `${state.id} became follower at term ${term}`)
  if (leader !== "" && leader !== state.leader)
    logRaft(state, `raft.node: ${state.id} elected leader ${leader} at term ${term}`)
  if (group.role === "leader") stepBack(state, context)
  group.role = "follower"
  group.votes.clear()
  state.leader = leader
  group.heardAt = context.now
  if (leader !== "") group.ledAt = context.now
  if (context.armed(electionTimer) === undefined) wait(state, context)
  return isNew
}

/** Discards the leader-only state, and fails the pending reads with "leader changed". */
function stepBack(state: MemberState, context: Context): void {
  const { group } = state
  group.progress.clear()
  state.lessor = emptyLessor()
  for (const timer of [beatTimer, expiryTimer]) context.cancel(timer)
  const reads = group.reads.values()
  group.reads.clear()
  for (const { client, cause } of reads)
    context.onBehalf(cause, () => answer(state, context, client, { error: "etcdserver: leader changed" }))
}

/** Holds a reply, or a round of vote requests, until the WAL has synced the state that it depends on. */
export function owe(
  state: MemberState,
  context: Context,
  what: Owed["answer"],
  needs: { readonly ballot: boolean; readonly index: number },
): void {
  const { group } = state
  const sync = needs.ballot || needs.index > state.synced ? persist(state, context) : 0
  group.owed.set(group.nextOwed++, Object.freeze({ sync, index: needs.index, answer: what }))
}

/** Removes and returns the held messages whose state is now synced. */
export function due(state: MemberState): readonly Owed[] {
  const { owed } = state.group
  if (owed.size === 0) return []
  const found = [...owed.clone().entries()].filter(
    ([, { sync, index }]) => sync <= state.syncsDone && index <= state.synced,
  )
  for (const [number] of found) owed.delete(number)
  return found.map(([, each]) => each)
}
