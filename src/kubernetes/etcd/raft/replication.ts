import { plus } from "../../../core/base/time.ts"
import type { Handle } from "../../../machine/net/rpc.ts"
import type { Context } from "../../../core/sim/types.ts"
import { entriesFrom, applyCommitted, appendEntry, truncateFrom, termAt } from "../log.ts"
import type { MemberState } from "../member.ts"
import { log, logRaft } from "../logging.ts"
import { snapshotOfStore } from "../store-snapshot.ts"
import { heartbeatTimer, becomeFollower, sendAfterSync, heartbeatInterval } from "./follower.ts"
import { electionTimeout, isMajority, newProgress, reachedByQuorum, type Progress } from "./raft.ts"
import { restore } from "./snapshot.ts"
import { sendToPeer, type PeerTag } from "./transport.ts"
import type { AppendReply, AppendRequest, LogPosition, RestoreRequest } from "./messages.ts"

/** The maximum number of entries per message. */
const entriesMax = 500

/** Initializes each follower's progress and starts sending heartbeats. */
export function startReplication(state: MemberState, context: Context): void {
  const { group } = state
  for (const { id, learner } of group.membership.members)
    if (id !== state.id) group.progress.set(id, newProgress(state.last, context.now, learner))
  group.round = 0
  group.confirmed = 0
  if (group.progress.size > 0) heartbeat(state, context)
}

/**
 * Sends heartbeats. A leader that has had no contact with a quorum for an election timeout steps down, because another
 * may have been elected.
 */
export function heartbeat(state: MemberState, context: Context): void {
  const { group } = state
  if (group.role !== "leader") return
  const active = group.progress
    .values()
    .filter(({ lastContactAt, learner }) => !learner && context.now < lastContactAt + electionTimeout).length
  if (!isMajority(group, active + 1)) {
    logRaft(state, `${state.id} stepped down to follower since quorum is not active`)
    return void becomeFollower(state, context, state.term, "")
  }
  broadcastAppend(state, context)
  if (group.progress.size > 0)
    context.backgroundTimer(heartbeatTimer, plus(context.now, heartbeatInterval), { type: "etcd/beat" })
}

export function broadcastAppend(state: MemberState, context: Context): void {
  for (const peer of state.group.progress.keys()) sendAppend(state, context, peer)
}

/** Sends a follower the entries that it lacks, or only a heartbeat if entries are already in flight. */
function sendAppend(state: MemberState, context: Context, peer: string): void {
  const { group, term, id } = state
  const progress = group.progress.get(peer)
  if (!progress) return
  const { sending, match, next } = progress
  const previous = positionAt(state, sending ? match : next - 1)
  const fields = { term, leader: id, acknowledged: match, commit: group.commit, round: group.round }
  if (!sending && (!previous || next <= state.trimmed)) return sendSnapshot(state, context, peer, progress)
  const entries = sending ? [] : entriesFrom(state, next, entriesMax)
  const carries = entries.length > 0
  if (carries) group.progress.set(peer, Object.freeze({ ...progress, sending: true }))
  sendToPeer(
    state,
    context,
    { type: "peer/append", ...fields, previous: previous ?? { index: 0, term: 0 }, entries },
    { peer, ask: "append", term, carries },
  )
}

function positionAt(state: MemberState, index: number): LogPosition | undefined {
  const term = termAt(state, index)
  return term === undefined ? undefined : { index, term }
}

/** Sends a snapshot, because the log no longer has the entries that the follower needs. */
function sendSnapshot(state: MemberState, context: Context, peer: string, progress: Progress): void {
  const { group, term, id, store } = state
  group.progress.set(peer, Object.freeze({ ...progress, sending: true }))
  sendToPeer(
    state,
    context,
    {
      type: "peer/restore",
      term,
      leader: id,
      last: { index: state.applied, term: state.appliedTerm },
      image: snapshotOfStore(store),
      membership: group.membership,
      round: group.round,
    },
    { peer, ask: "append", term, carries: true },
  )
}

/** Handles AppendEntries. The reply is sent once the entries are synced. */
export function onAppend(state: MemberState, context: Context, from: Handle, request: AppendRequest): void {
  const { group } = state
  const { previous, entries, round, term } = request
  if (term < state.term) return reply(state, context, from, { matches: false, match: 0, round: 0 })
  const hardState = becomeFollower(state, context, term, request.leader)
  if (request.acknowledged > state.last) return panicOverLostLog(state, request.acknowledged)
  // A member that has just joined knows no members, and the initial membership is not in any log entry. Reply with
  // `match: -1`, which makes the leader send a snapshot.
  if (group.membership.members.length === 0)
    return reply(state, context, from, { matches: false, match: -1, round }, hardState)
  // Committed entries are identical on all members, so they need no check.
  if (previous.index > group.commit && termAt(state, previous.index) !== previous.term)
    return reply(state, context, from, { matches: false, match: group.commit, round }, hardState)
  for (const entry of entries) {
    if (entry.index <= group.commit || termAt(state, entry.index) === entry.term) continue
    if (entry.index <= state.last) truncateFrom(state, context, entry.index)
    appendEntry(state, context, entry)
  }
  const match = previous.index + entries.length
  group.commit = Math.max(group.commit, Math.min(request.commit, match))
  reply(state, context, from, { matches: true, match, round }, hardState)
  applyCommitted(state, context)
}

/**
 * Exits with etcd's panic message. The member lacks entries that it has acknowledged, so Raft's guarantees no longer
 * hold for it.
 */
function panicOverLostLog(state: MemberState, acknowledged: number): void {
  const problem = `tocommit(${acknowledged}) is out of range [lastIndex(${state.last})]`
  log(state, "panic", `${problem}. Was the raft log corrupted, truncated, or lost?`, { logger: "raft" })
  state.exitCode = 2
}

/**
 * Replaces the store with the leader's snapshot. A log that matches the snapshot is kept instead, because its later
 * entries may count towards a quorum.
 */
export function onRestore(state: MemberState, context: Context, from: Handle, request: RestoreRequest): void {
  const { term, leader, last, round } = request
  if (term < state.term) return reply(state, context, from, { matches: false, match: 0, round: 0 })
  becomeFollower(state, context, term, leader)
  const { group } = state
  if (termAt(state, last.index) === last.term) group.commit = Math.max(group.commit, last.index)
  else if (last.index > group.commit) restore(state, context, request)
  reply(state, context, from, { matches: true, match: group.commit, round }, true)
  applyCommitted(state, context)
}

const reply = (
  state: MemberState,
  context: Context,
  to: Handle,
  fields: Omit<AppendReply, "term">,
  hardState = false,
): void =>
  sendAfterSync(
    state,
    context,
    { to, reply: { term: state.term, ...fields } },
    { hardState, index: fields.matches ? Math.min(fields.match, state.last) : 0 },
  )

export function onAppendReply(
  state: MemberState,
  context: Context,
  { peer, term, carries }: Extract<PeerTag, { ask: "append" }>,
  response: AppendReply | undefined,
): void {
  const { group } = state
  if (response && response.term > state.term) return void becomeFollower(state, context, response.term, "")
  const before = group.progress.get(peer)
  if (!before || term !== state.term) return
  const sending = before.sending && !carries
  // The request failed or was rejected. The next heartbeat retries it.
  if (!response) return group.progress.set(peer, Object.freeze({ ...before, sending }))
  const match = response.matches ? Math.max(before.match, response.match) : before.match
  const next = response.matches ? Math.max(before.next, match + 1) : Math.min(before.next, response.match + 1)
  group.progress.set(
    peer,
    Object.freeze({
      match,
      next,
      sending,
      lastContactAt: context.now,
      round: Math.max(before.round, response.round),
      learner: before.learner,
    }),
  )
  advanceCommit(state, context)
  if (!sending && next <= state.last) sendAppend(state, context, peer)
}

/**
 * On the leader, commits the entries that a quorum has; entries of earlier terms are committed only together with one
 * of the current term. On any member, then applies the committed entries.
 */
export function advanceCommit(state: MemberState, context: Context): void {
  const { group } = state
  if (group.role === "leader") {
    const reached = reachedByQuorum(group, state.synced, "match")
    if (reached > group.commit && termAt(state, reached) === state.term) {
      group.commit = reached
      broadcastAppend(state, context)
    }
  }
  const { membership } = group
  applyCommitted(state, context)
  if (group.membership === membership || group.role !== "leader") return
  // A membership change was just applied. A leader that is no longer a voter steps down. Otherwise, start heartbeats if
  // needed, and compute the commit index again for the new quorum.
  if (!group.isVoter) return void becomeFollower(state, context, state.term, "")
  if (context.armed(heartbeatTimer) === undefined) heartbeat(state, context)
  advanceCommit(state, context)
}
