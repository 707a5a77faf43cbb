import { never } from "../../../core/base/time.ts"
import type { Handle } from "../../../machine/net/rpc.ts"
import type { Context } from "../../../core/sim/types.ts"
import { sendResponse, type MemberState } from "../member.ts"
import { reachedByQuorum, type ReadOnlyRequest, type WaitingRead } from "./raft.ts"
import { sendToPeer } from "./transport.ts"
import { broadcastAppend } from "./replication.ts"

/**
 * Queues a linearizable read until this member has applied every write acknowledged before it (Raft's ReadIndex). A
 * leader first confirms its leadership; a follower requests the leader's commit index. `request` is undefined when the
 * leader is serving a follower's ReadIndex request.
 */
export function readLater(
  state: MemberState,
  context: Context,
  client: Handle,
  request: ReadOnlyRequest | undefined,
): void {
  const { group } = state
  const leads = group.role === "leader"
  const number = group.nextRead++
  group.reads.set(
    number,
    Object.freeze({
      round: leads ? group.round + 1 : 0,
      index: leads ? group.commit : never,
      client,
      request,
      cause: context.cause,
    }),
  )
  if (!leads) sendToPeer(state, context, { type: "peer/index" }, { peer: state.leader, ask: "index", read: number })
  else if (group.round === group.confirmed) confirmLeadership(state, context)
}

/**
 * Starts a round of heartbeats. When a quorum has answered it, leadership is confirmed for the reads that are waiting
 * now.
 */
function confirmLeadership(state: MemberState, context: Context): void {
  state.group.round++
  broadcastAppend(state, context)
}

/** Handles the leader's ReadIndex response. `index` is undefined if the request failed. */
export function onIndex(state: MemberState, context: Context, number: number, index: number | undefined): void {
  const { reads } = state.group
  const read = reads.get(number)
  if (!read) return
  if (index !== undefined) return reads.set(number, Object.freeze({ ...read, index }))
  reads.delete(number)
  sendResponse(state, context, read.client, { error: "etcdserver: leader changed" })
}

/** Removes and returns the reads that can be served now. */
export function readable(state: MemberState, context: Context): readonly WaitingRead[] {
  const { group } = state
  if (group.reads.size === 0) return []
  if (group.role === "leader") {
    group.confirmed = reachedByQuorum(group, group.round, "round")
    if (group.confirmed === group.round && group.reads.values().some(({ round }) => round > group.round))
      confirmLeadership(state, context)
  }
  const found = [...group.reads.clone().entries()].filter(
    ([, { round, index }]) => round <= group.confirmed && index <= state.applied,
  )
  for (const [number] of found) group.reads.delete(number)
  return found.map(([, read]) => read)
}
