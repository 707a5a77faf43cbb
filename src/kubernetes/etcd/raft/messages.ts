import type { Entry } from "../data-files.ts"
import type { Member, Membership } from "../membership.ts"
import type { LeaseKeepAliveRequest, Proposal } from "../protocol.ts"
import type { StoreSnapshot } from "../store-snapshot.ts"

/** The port for traffic between members. */
export const peerPort = 2380

/** A log entry's index and term. Two logs that agree on it are identical up to that entry. */
export interface LogPosition {
  readonly index: number
  readonly term: number
}

/** Requests between members: Raft's messages, and the requests that followers send to the leader. */
export type PeerRequest = VoteRequest | AppendRequest | RestoreRequest | IndexRequest | ForwardRequest | MembersRequest

/** The IDs that every peer message carries. */
export interface Envelope {
  readonly cluster: string
  readonly from: string
  readonly to: string
}

/**
 * The response to a peer message that is not accepted. The sender has been removed ("removed"), the message is for
 * another cluster ("cluster") or member ("member"), or the receiver has not started Raft yet ("starting").
 */
export interface Rejection {
  readonly rejected: "removed" | "cluster" | "member" | "starting"
}

/** Asks a peer for the member list. A member that starts without data sends it. */
export interface MembersRequest {
  readonly type: "peer/members"
}

export interface MembersReply {
  readonly clusterId: string
  readonly members: readonly Member[]
}

/**
 * `poll` marks a pre-vote, which only asks whether the vote would be granted. This keeps a partitioned member from
 * deposing the leader when it reconnects.
 */
export interface VoteRequest {
  readonly type: "peer/vote"
  readonly poll: boolean
  readonly term: number
  readonly candidate: string
  readonly last: LogPosition
}

export interface VoteReply {
  readonly term: number
  readonly granted: boolean
}

/**
 * AppendEntries: the entries after `previous`. Without entries it is a heartbeat, which still carries the commit index.
 */
export interface AppendRequest {
  readonly type: "peer/append"
  readonly term: number
  readonly leader: string
  readonly previous: LogPosition
  readonly entries: readonly Entry[]
  readonly commit: number
  /** The last log index that the receiver has acknowledged so far. A receiver whose log is shorter has lost data. */
  readonly acknowledged: number
  /**
   * The number of the leader's latest round of heartbeats for linearizable reads (Raft's ReadIndex). The follower
   * echoes it, which confirms that the sender is still the leader.
   */
  readonly round: number
}

export interface AppendReply {
  readonly term: number
  /**
   * Whether the follower's log agrees with the leader's up to index `match`. If not, the leader resends the entries
   * after `match`.
   */
  readonly matches: boolean
  readonly match: number
  readonly round: number
}

/**
 * InstallSnapshot: the whole store, for a follower that needs entries which the leader has trimmed. The response is an
 * {@link AppendReply}.
 */
export interface RestoreRequest {
  readonly type: "peer/restore"
  readonly term: number
  readonly leader: string
  readonly last: LogPosition
  readonly image: StoreSnapshot
  readonly membership: Membership
  readonly round: number
}

/**
 * ReadIndex: requests the leader's commit index. A follower that has applied its log up to that index can serve a
 * linearizable read.
 */
export interface IndexRequest {
  readonly type: "peer/index"
}

/** A client request that a follower forwards to the leader. */
export interface ForwardRequest {
  readonly type: "peer/forward"
  readonly request: Proposal | LeaseKeepAliveRequest
}

export const isPeerRequest = (request: { readonly type: string }): request is PeerRequest =>
  request.type.startsWith("peer/")
