// Membership changes, as etcd makes them: one member at a time, in effect when the entry is applied.
import { never, plus, seconds } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { log, logRaft } from "../logging.ts"
import type { MemberState } from "../member.ts"
import {
  isMemberChange,
  type Member,
  type MemberChange,
  memberId,
  memberOf,
  type Membership,
  parseUrl,
  quorumOf,
  votersOf,
} from "../membership.ts"
import type { MemberError } from "../protocol.ts"
import { configure, electionTimeout, newProgress } from "./raft.ts"

/** etcd's `--max-learners`. */
const learnersMax = 1
/** A learner may be promoted when it has this share of the leader's log. */
const readyShare = 0.9
/** A removed member waits before it stops, so that its last messages are delivered. */
const stopDelay = seconds(1)

const notEnoughStarted = "etcdserver: re-configuration failed due to not enough started members"
const unhealthy = "etcdserver: unhealthy cluster"

/** Whether the log has a configuration change up to `through` that is not applied yet. */
export const hasPendingChange = ({ pending }: MemberState, through = Infinity): boolean =>
  pending.values().some(({ entry }) => entry.index <= through && isMemberChange(entry.proposal))

/** The change as the leader proposes it, or why it is refused (`--strict-reconfig-check`). */
export function admitChange(state: MemberState, context: Context, change: MemberChange): MemberChange | MemberError {
  // Raft drops a second change while one is in progress, and its client times out.
  if (hasPendingChange(state)) return "etcdserver: request timed out"
  const { membership } = state.group
  if ("peerUrl" in change) {
    if (!parseUrl(change.peerUrl)) return "etcdserver: given member URLs are invalid"
    if (membership.members.some(({ id, peerUrl }) => peerUrl === change.peerUrl && id !== change.id))
      return "etcdserver: Peer URLs already exists"
  }
  if (change.type === "member/add") {
    const id = memberId(change.peerUrl, String(context.epochMicros + context.now))
    return whyNotAdd(state, context, change.learner) ?? Object.freeze({ ...change, id })
  }
  const member = memberOf(membership, change.id)
  if (!member) return "etcdserver: member not found"
  if (change.type === "member/update") return change
  return (
    (change.type === "member/promote" ? whyNotPromote(state, member) : whyNotRemove(state, context, member)) ?? change
  )
}

const isStarted = ({ name }: Member): boolean => name !== ""

function isActive({ id, group }: MemberState, context: Context, member: Member): boolean {
  const progress = group.progress.get(member.id)
  return (
    member.id === id || (!!progress && progress.match > 0 && context.now < progress.lastContactAt + electionTimeout)
  )
}

function whyNotAdd(state: MemberState, context: Context, learner: boolean): MemberError | undefined {
  const { membership } = state.group
  const voters = votersOf(membership)
  // A cluster of one may add a voter, although it then has no quorum until that has started.
  if (!learner && voters.length > 1 && voters.filter(isStarted).length < quorumOf(voters.length + 1))
    return notEnoughStarted
  if (!voters.every((voter) => isActive(state, context, voter))) return unhealthy
  const learners = membership.members.length - voters.length
  return learner && learners >= learnersMax ? "etcdserver: too many learner members in cluster" : undefined
}

function whyNotPromote({ group, synced }: MemberState, member: Member): MemberError | undefined {
  if (!member.learner) return "etcdserver: can only promote a learner member"
  const voters = votersOf(group.membership)
  if (voters.filter(isStarted).length + 1 < quorumOf(voters.length + 1)) return notEnoughStarted
  const isInSync = (group.progress.get(member.id)?.match ?? 0) >= readyShare * synced
  return isInSync ? undefined : "etcdserver: can only promote a learner member which is in sync with leader"
}

function whyNotRemove(state: MemberState, context: Context, member: Member): MemberError | undefined {
  if (member.learner) return undefined
  const remaining = votersOf(state.group.membership).filter(({ id }) => id !== member.id)
  const quorum = quorumOf(remaining.length)
  if (remaining.filter(isStarted).length < quorum) return notEnoughStarted
  if (!isActive(state, context, member)) return undefined
  return remaining.filter((voter) => isActive(state, context, voter)).length < quorum ? unhealthy : undefined
}

/** Switches to a configuration from an applied entry or from the leader's snapshot. */
export function reconfigure(state: MemberState, context: Context, membership: Membership): void {
  const { group, id } = state
  const before = group.membership
  configure(group, id, membership)
  logChanges(state, before)
  if (state.publishAt !== never) state.publishAt = context.now
  if (membership.removed.includes(id)) context.timer("removed", plus(context.now, stopDelay), { type: "etcd/removed" })
  if (group.role !== "leader") {
    if (membership.removed.includes(state.leader)) state.leader = ""
    return
  }
  for (const peer of group.progress.keys()) if (!memberOf(membership, peer)) group.progress.delete(peer)
  for (const { id: peer, learner } of membership.members) {
    if (peer === id) continue
    const progress = group.progress.get(peer) ?? newProgress(state.last, context.now, learner)
    group.progress.set(peer, Object.freeze({ ...progress, learner }))
  }
}

function logChanges(state: MemberState, before: Membership): void {
  const { membership } = state.group
  for (const { id, peerUrl, learner } of membership.members) {
    const known = memberOf(before, id)
    if (!known)
      log(state, "info", "added member", {
        "added-peer-id": id,
        "added-peer-peer-urls": [peerUrl],
        "added-peer-is-learner": learner,
      })
    else if (known.learner && !learner) log(state, "info", "promote member", { "promoted-member-id": id })
  }
  for (const { id } of before.members)
    if (!memberOf(membership, id)) log(state, "info", "removed member", { "removed-remote-peer-id": id })
  const votersIn = (each: Membership): string => votersOf(each).reduce((text, { id }) => `${text} ${id}`, "")
  if (votersIn(before) !== votersIn(membership))
    logRaft(state, `${state.id} switched to configuration voters=(${votersIn(membership).trim()})`)
}

export function stopAsRemoved(state: MemberState): void {
  log(state, "warn", "server error", { error: "the member has been permanently removed from the cluster" })
  log(state, "warn", "data-dir used by this member must be removed")
  state.exitCode = 0
}
