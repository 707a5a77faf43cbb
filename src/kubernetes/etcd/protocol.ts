import type { StoreError } from "./errors.ts"
import type { Change, KeyRange, LeaseId, Revision } from "./key-value.ts"
import type { Member, MemberChange, MemberPublish } from "./membership.ts"
import type { RangeRequest, RangeResult } from "./range.ts"
import type { TransactionRequest, TransactionResult } from "./transaction.ts"

/** The client port. */
export const etcdPort = 2379

/**
 * Client requests to etcd's gRPC services: KV, Lease, Watch, Cluster and Maintenance. Clients must handle late
 * responses and {@link GroupError}s, even with a single member.
 * https://etcd.io/docs/v3.6/dev-guide/api_reference_v3/
 */
export type EtcdRequest =
  | ReadRequest
  | Proposal
  | LeaseKeepAliveRequest
  | WatchRequest
  | ProgressRequest
  | MaintenanceRequest
  | MemberListRequest

/**
 * Reads are linearizable: they see every write acknowledged before they were sent. `serializable` reads may be stale.
 */
export interface ReadRequest extends RangeRequest {
  readonly type: "range"
  readonly serializable?: boolean
}

/**
 * A request that changes the store or the membership, and so goes through the Raft log. Read-only transactions bypass
 * the log.
 */
export type Proposal =
  | ({ readonly type: "txn" } & TransactionRequest)
  | { readonly type: "compact"; readonly revision: Revision }
  | { readonly type: "lease/grant"; readonly ttlSeconds: number; readonly id?: LeaseId }
  | { readonly type: "lease/revoke"; readonly id: LeaseId }
  /** Raises the NOSPACE alarm for a member, or clears it if `member` is empty. */
  | { readonly type: "alarm"; readonly member: string }
  | MemberChange
  | MemberPublish

/** Restarts a lease's TTL. This updates only the leader's memory, not the log. */
export interface LeaseKeepAliveRequest {
  readonly type: "lease/keepalive"
  readonly id: LeaseId
}

/**
 * Opens a watch stream. The first response is {@link Watching} or an error, and {@link WatchMessage}s follow. The
 * stream delivers every change from `startRevision` (default: from now) once and in order. End the stream to cancel the
 * watch.
 */
export interface WatchRequest extends KeyRange {
  readonly type: "watch"
  readonly startRevision?: Revision
  /** Includes the previous version with each change. */
  readonly prevKv?: boolean
  /** Sends the current revision after about ten minutes without a change. */
  readonly progressNotify?: boolean
}

/**
 * Requests a {@link WatchMessage} with the current revision. When that message arrives, all earlier changes have been
 * delivered.
 */
export interface ProgressRequest {
  readonly type: "progress"
  readonly watch: number
}

/** A request that the receiving member serves itself, even if it has lost quorum. */
export type MaintenanceRequest =
  | { readonly type: "status" }
  | { readonly type: "defragment" }
  | { readonly type: "snapshot" }
  | { readonly type: "hash" }

/** Linearizable unless `serializable` is set, like a read. */
export interface MemberListRequest {
  readonly type: "members"
  readonly serializable?: boolean
}

/** The response to a request that lists or changes members: the membership after the request. */
export interface MemberList {
  readonly header: Header
  readonly members: readonly Member[]
}

/**
 * Identifies the responding member and its position in the log. `revision` is the store's revision after the request.
 */
export interface Header {
  readonly cluster: string
  readonly member: string
  /** The leader's ID, or empty if unknown. */
  readonly leader: string
  readonly term: number
  /** The index of the log entry that was last applied. */
  readonly index: number
  readonly revision: Revision
}

/** The response to each type of request. */
export interface EtcdResponses {
  readonly range: { readonly header: Header } & RangeResult
  readonly txn: { readonly header: Header } & TransactionResult
  readonly compact: { readonly header: Header }
  readonly "lease/grant": { readonly header: Header; readonly id: LeaseId; readonly ttlSeconds: number }
  readonly "lease/revoke": { readonly header: Header }
  readonly alarm: { readonly header: Header }
  /** A TTL of 0 means that the lease does not exist or has expired. */
  readonly "lease/keepalive": { readonly header: Header; readonly id: LeaseId; readonly ttlSeconds: number }
  readonly watch: Watching
  readonly progress: { readonly header: Header }
  readonly status: {
    readonly header: Header
    readonly version: string
    readonly dbSize: number
    readonly dbSizeInUse: number
    readonly quotaBytes: number
    readonly commit: number
    readonly learner: boolean
    readonly alarm: string
  }
  readonly defragment: { readonly header: Header }
  readonly snapshot: { readonly header: Header; readonly text: string }
  readonly hash: { readonly header: Header; readonly hash: number }
  readonly members: MemberList
  readonly "member/add": MemberList
  readonly "member/promote": MemberList
  readonly "member/remove": MemberList
  readonly "member/update": MemberList
  readonly "member/publish": MemberList
}

export interface Watching {
  readonly header: Header
  readonly watch: number
}

/**
 * One message of a watch, with all the matching changes that were applied together. A progress notification has no
 * events, only the current revision.
 */
export interface WatchMessage {
  readonly header: Header
  readonly events: readonly Change[]
}

/** etcd's errors about the state of the cluster. A request that timed out may still be applied later. */
export type GroupError =
  | "etcdserver: no leader"
  | "etcdserver: leader changed"
  | "etcdserver: request timed out"
  | "etcdserver: too many requests"
  | "etcdserver: server stopped"
  | "etcdserver: rpc not supported for learner"

/** Why a membership change is refused. */
export type MemberError =
  | "etcdserver: request timed out"
  | "etcdserver: given member URLs are invalid"
  | "etcdserver: Peer URLs already exists"
  | "etcdserver: member not found"
  | "etcdserver: unhealthy cluster"
  | "etcdserver: re-configuration failed due to not enough started members"
  | "etcdserver: too many learner members in cluster"
  | "etcdserver: can only promote a learner member"
  | "etcdserver: can only promote a learner member which is in sync with leader"

/** An error response. A watch's compaction error includes the oldest revision that can be watched. */
export interface EtcdFailure {
  readonly error: StoreError | GroupError | MemberError
  readonly compactRevision?: Revision
}
