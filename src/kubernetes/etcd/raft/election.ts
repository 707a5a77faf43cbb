import { plus, seconds } from "../../../core/base/time.ts"
import type { Handle } from "../../../machine/net/rpc.ts"
import type { Context } from "../../../core/sim/types.ts"
import { append, flush, lastPosition } from "../log.ts"
import { logRaft } from "../logging.ts"
import { type MemberState, nameOf } from "../member.ts"
import { memberOf, votersOf } from "../membership.ts"
import { endWatches } from "../watches.ts"
import { hasPendingChange } from "./configuration.ts"
import { electionTimer, becomeFollower, sendAfterSync, resetElectionTimer } from "./follower.ts"
import { electionTimeout, isAlone, isMajority, majorityOf } from "./raft.ts"
import { sendToPeer, type PeerTag } from "./transport.ts"
import type { LogPosition, VoteReply, VoteRequest } from "./messages.ts"
import { startReplication } from "./replication.ts"

/**
 * How long watches stay open without a leader. They then end, so clients know that they may be missing changes. A
 * normal election is shorter than this, and so does not interrupt watches.
 */
const leaderlessMax = seconds(3)

/**
 * Handles the election timeout by starting a pre-vote, which asks the other voters whether they would vote for this
 * member. The only member of a cluster skips the pre-vote, and a learner never campaigns.
 */
export function campaign(state: MemberState, context: Context): void {
  const { group } = state
  // Do not campaign while a committed membership change is not applied yet, because this member's view of the
  // membership could be wrong by more than one member.
  const mustWait = hasPendingChange(state, group.commit)
  if (isAlone(group) && !mustWait) return becomeCandidate(state, context)
  const deadline = plus(group.lastContactAt, group.randomizedTimeout)
  if (deadline > context.now) return context.backgroundTimer(electionTimer, deadline, { type: "etcd/campaign" })
  const wasCandidate = group.role === "candidate"
  resetElectionTimer(state, context)
  if (state.leader !== "") logRaft(state, `raft.node: ${state.id} lost leader ${state.leader} at term ${state.term}`)
  state.leader = ""
  if (mustWait || !group.isVoter) return
  logRaft(state, `${state.id} is starting a new election at term ${state.term}`)
  group.role = "candidate"
  group.isPreVote = true
  if (context.now >= group.leaderSeenAt + leaderlessMax) {
    endWatches(state, context)
    if (wasCandidate && !group.leaderless) recordLeaderLost(state, context)
  }
  requestVotes(state, context)
}

/**
 * Records, once per outage, that there is no leader and which voters did not answer. Without this record, the "Why?"
 * explanation could not say why a cluster that has lost quorum has stalled.
 */
function recordLeaderLost(state: MemberState, context: Context): void {
  const { group } = state
  group.leaderless = true
  const silent = votersOf(group.membership)
    .filter(({ id }) => id !== state.id && !group.votes.has(id))
    .map(({ id }) => nameOf(state, id))
    .join(", ")
  context.because({
    say: "etcd/leaderless",
    about: { host: context.hostName, silent, needed: majorityOf(group), count: group.size },
    read: [],
  })
}

/** Records, for the "Why?" explanation, that there is a leader again. */
export function recordLeaderRestored({ group, leader }: MemberState, context: Context): void {
  group.leaderless = false
  context.because({ say: "etcd/led", about: { host: context.hostName, leader: nameOf({ group }, leader) }, read: [] })
}

/** Requests votes or pre-votes from the other voters. */
export function requestVotes(state: MemberState, context: Context): void {
  const { group, id } = state
  group.votes.clear()
  group.votes.set(id, true)
  if (group.size === 1) return win(state, context)
  const term = state.term + (group.isPreVote ? 1 : 0)
  const last = lastPosition(state)
  for (const { id: peer } of votersOf(group.membership))
    if (peer !== id)
      sendToPeer(
        state,
        context,
        { type: "peer/vote", poll: group.isPreVote, term, candidate: id, last },
        { peer, ask: "vote", poll: group.isPreVote, term },
      )
}

/**
 * Becomes a candidate in a new term and votes for itself. The only member of a cluster becomes the leader at once. Any
 * other member requests votes after the term and its vote are synced to disk.
 */
function becomeCandidate(state: MemberState, context: Context): void {
  const { group } = state
  group.isPreVote = false
  group.vote = state.id
  state.term++
  logRaft(state, `${state.id} became candidate at term ${state.term}`)
  if (isAlone(group)) return becomeLeader(state, context)
  context.because({ say: "etcd/candidate", about: { host: context.hostName, term: state.term }, read: [] })
  sendAfterSync(state, context, undefined, { hardState: true, index: 0 })
}

/** Becomes the leader and appends an empty entry. Committing that entry commits all earlier ones. */
function becomeLeader(state: MemberState, context: Context): void {
  state.group.role = "leader"
  logRaft(state, `${state.id} became leader at term ${state.term}`)
  context.cancel(electionTimer)
  append(state, context, null, undefined)
  if (!state.syncing) flush(state, context)
  startReplication(state, context)
}

export function onVoteRequest(
  state: MemberState,
  context: Context,
  from: Handle,
  { poll: preVote, term, candidate, last }: VoteRequest,
): void {
  const { group } = state
  const hasActiveLeader =
    group.role === "leader" || (state.leader !== "" && context.now < group.lastContactAt + electionTimeout)
  const reply = (granted: boolean, hardState: boolean): void =>
    sendAfterSync(
      state,
      context,
      { to: from, reply: { term: granted && preVote ? term : state.term, granted } },
      { hardState, index: 0 },
    )
  // Reject a stale term. A member that still has an active leader also rejects newer terms.
  if (term < state.term || (term > state.term && hasActiveLeader)) return reply(false, false)
  if (preVote) return reply(term > state.term && isUpToDate(last, lastPosition(state)), false)
  const isNew = term > state.term && becomeFollower(state, context, term, "")
  const granted = (group.vote === "" || group.vote === candidate) && isUpToDate(last, lastPosition(state))
  if (granted) {
    group.vote = candidate
    resetElectionTimer(state, context)
  }
  reply(granted, granted || isNew)
}

/** Raft's "at least as up-to-date" check: whether `log` has every entry of `other` that may be committed. */
const isUpToDate = (log: LogPosition, other: LogPosition): boolean =>
  log.term > other.term || (log.term === other.term && log.index >= other.index)

export function onVoteReply(
  state: MemberState,
  context: Context,
  { peer, poll: preVote, term }: Extract<PeerTag, { ask: "vote" }>,
  reply: VoteReply,
): void {
  const { group } = state
  if (!reply.granted && reply.term > state.term) return void becomeFollower(state, context, reply.term, "")
  const isCurrent = group.role === "candidate" && group.isPreVote === preVote && term === state.term + (preVote ? 1 : 0)
  if (!isCurrent || !reply.granted || memberOf(group.membership, peer)?.learner !== false) return
  group.votes.set(peer, true)
  if (isMajority(group, group.votes.size)) win(state, context)
}

/**
 * Called when a quorum has voted for this member. Winning the pre-vote starts the real election, and winning that makes
 * it the leader.
 */
function win(state: MemberState, context: Context): void {
  const { group } = state
  if (group.isPreVote) return becomeCandidate(state, context)
  const about = { host: context.hostName, term: state.term, votes: group.votes.size, size: group.size }
  context.because({ say: "etcd/elected", about, read: [] })
  becomeLeader(state, context)
}
