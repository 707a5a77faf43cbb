import { Table } from "../../../core/base/table.ts"
import { type Micros, seconds } from "../../../core/base/time.ts"
import type { Handle } from "../../../machine/net/rpc.ts"
import type { EventId } from "../../../core/sim/types.ts"
import { memberOf, type Membership, membershipOf, quorumOf, votersOf } from "../membership.ts"
import type { MemberListRequest, ReadRequest } from "../protocol.ts"
import type { TransactionRequest } from "../transaction.ts"
import type { AppendReply, VoteReply } from "./messages.ts"

/** etcd's `--election-timeout`. The actual timeout is random, up to twice as long. */
export const electionTimeout = seconds(1)

/** The leader's replication state for one follower. */
export interface Progress {
  /** The last index known to be replicated to that member's disk. */
  readonly match: number
  /** The next index to send. */
  readonly next: number
  /** Whether entries are in flight. */
  readonly sending: boolean
  readonly lastContactAt: Micros
  /** The last round of heartbeats (see `RaftState.round`) that the follower acknowledged. */
  readonly round: number
  readonly learner: boolean
}

export const newProgress = (next: number, now: Micros, learner: boolean): Progress =>
  Object.freeze({ match: 0, next, sending: false, lastContactAt: now, round: 0, learner })

export type ReadOnlyRequest = ReadRequest | MemberListRequest | ({ readonly type: "txn" } & TransactionRequest)

/**
 * A linearizable read. It waits until a quorum has answered heartbeat round `round`, which confirms the leader, and log
 * entry `index` is applied.
 */
export interface WaitingRead {
  readonly round: number
  readonly index: number
  readonly client: Handle
  /**
   * Undefined if `client` is a follower that asked for the commit index (ReadIndex). The follower then performs the
   * read itself.
   */
  readonly request: ReadOnlyRequest | undefined
  readonly cause: EventId
}

/** A Raft message held back until the WAL is synced. */
export interface HeldMessage {
  /**
   * The message is sent once fsync number `sync`, which covers the member's term and vote, has completed, and the log
   * is synced up to `index`.
   */
  readonly sync: number
  readonly index: number
  /** A response to a peer. If undefined, vote requests are sent instead. */
  readonly answer: { readonly to: Handle; readonly reply: AppendReply | VoteReply } | undefined
}

/**
 * A member's Raft state. As in etcd, elections start with a pre-vote, and a leader steps down when it loses contact
 * with a quorum. A single member is a quorum by itself, and decides everything immediately.
 * https://raft.github.io/raft.pdf
 */
export interface RaftState {
  /**
   * The cluster's members as of the last applied entry. `others`, `size`, `isVoter` and `alone` are derived from it.
   */
  membership: Membership
  /** The peer URLs of the other members, by ID. */
  others: Readonly<Record<string, string>>
  /** The number of voting members. */
  size: number
  isVoter: boolean
  alone: boolean
  role: "follower" | "candidate" | "leader"
  /** The ID of the member that this one voted for in the current term, or "". */
  vote: string
  /** The commit index. A majority has the entries up to here, and no future leader can replace them. */
  commit: number
  /**
   * When the election timeout last restarted, for example on a message from the leader. `randomizedTimeout` is the
   * timeout's current duration.
   */
  lastContactAt: Micros
  randomizedTimeout: Micros
  /** When this member last heard from a leader, or when it started. */
  leaderSeenAt: Micros
  /**
   * Whether this member has recorded the loss of the leader for the "Why?" explanation, so that it does so only once.
   */
  leaderless: boolean
  /** Whether a candidate is in the pre-vote phase. It starts a real election only if a majority would vote for it. */
  isPreVote: boolean
  readonly votes: Table<string, true>
  readonly progress: Table<string, Progress>
  /**
   * `round` is the latest ReadIndex round (a round of heartbeats that confirms leadership) that the leader started.
   * `confirmed` is the latest that a quorum answered.
   */
  round: number
  confirmed: number
  nextRead: number
  readonly reads: Table<number, WaitingRead>
  nextHeldId: number
  readonly heldMessages: Table<number, HeldMessage>
  /** The connection to each other member. */
  readonly links: Table<string, string>
}

export function newRaftState(id: string, membership: Membership, vote: string, commit: number, now: Micros): RaftState {
  const group = emptyRaftState(vote, commit, now)
  configure(group, id, membership)
  return group
}

export function configure(group: RaftState, id: string, membership: Membership): void {
  const others = membership.members.filter((member) => member.id !== id)
  group.membership = membership
  group.others = Object.freeze(Object.fromEntries(others.map((member) => [member.id, member.peerUrl])))
  group.size = votersOf(membership).length
  group.isVoter = memberOf(membership, id)?.learner === false
  group.alone = group.isVoter && others.length === 0
}

const emptyRaftState = (vote: string, commit: number, now: Micros): RaftState => ({
  membership: membershipOf([]),
  others: Object.freeze({}),
  size: 0,
  isVoter: false,
  alone: false,
  role: "follower",
  vote,
  commit,
  lastContactAt: now,
  leaderSeenAt: now,
  leaderless: false,
  randomizedTimeout: 0 as Micros,
  isPreVote: false,
  votes: new Table(),
  progress: new Table(),
  round: 0,
  confirmed: 0,
  nextRead: 1,
  reads: new Table(),
  nextHeldId: 1,
  heldMessages: new Table(),
  links: new Table(),
})

export const isAlone = ({ alone }: RaftState): boolean => alone

export const majorityOf = ({ size }: RaftState): number => quorumOf(size)

/** Whether `members` voters, a count that includes this member, form a quorum. */
export const isMajority = (group: RaftState, members: number): boolean => members >= majorityOf(group)

/**
 * The greatest value of the `Progress` field `field` that a quorum has reached. `own` is the leader's value. Learners
 * do not count.
 */
export function reachedByQuorum(group: RaftState, own: number, field: "match" | "round"): number {
  if (group.alone) return own
  const values = [own]
  for (const progress of group.progress.values()) if (!progress.learner) values.push(progress[field])
  return values.sort((a, b) => b - a)[majorityOf(group) - 1] ?? 0
}
