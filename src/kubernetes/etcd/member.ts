import { deepFreeze } from "../../core/base/freeze.ts"
import { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import { type Handle, respond } from "../../machine/net/rpc.ts"
import { noSockets, type Sockets } from "../../machine/net/sockets.ts"
import type { ClientTls } from "../../machine/net/tls.ts"
import { nothing, type Context, type EventId } from "../../core/sim/types.ts"
import { newRaftState, type RaftState } from "./raft/raft.ts"
import type { ForwardRequest, IndexRequest } from "./raft/messages.ts"
import type { KeyRange } from "./key-value.ts"
import { emptyLessor, type Lessor } from "./lessor.ts"
import { cloneMvcc, type MvccState } from "./mvcc.ts"
import type { EtcdFailure, EtcdRequest, EtcdResponses, Header } from "./protocol.ts"
import { committedConfiguration, type Recovered } from "./recovered.ts"
import type { EtcdConfig } from "./config.ts"
import { type Entry, walPath } from "./data-files.ts"
import { type LogLine, noLogLines } from "./log-line.ts"
import { memberOf } from "./membership.ts"
import type { WatchIndex } from "./watch-index.ts"

/**
 * A log entry that is not applied yet. `client` is the request to respond to. It is undefined if no request is waiting,
 * as for an entry that the member proposed itself, received from the leader or recovered from disk.
 */
export interface Pending {
  readonly entry: Entry
  readonly client: Handle | undefined
  readonly since: Micros
  /**
   * The simulation event that added the entry, such as the client's request. The simulator records it as the cause of
   * the entry's effects. This holds even if the entry shares an fsync with others.
   */
  readonly cause: EventId
}

/** An open watch. Each has its own stream. */
export interface Watch {
  readonly id: number
  readonly stream: Handle
  readonly keys: KeyRange
  /** The first revision to send. */
  readonly from: number
  readonly prevKv: boolean
  /** The period of its progress notifications; 0 for none. */
  readonly progressMicros: Micros
  /** True if no changes have been sent since the watch was opened or its progress timer last fired. */
  readonly quiet: boolean
}

/** A member's in-memory state, which is lost when the process exits. Durable state is on the disk. */
export interface MemberState {
  readonly net: Sockets
  readonly name: string
  /** The member ID and `clusterId` are fixed when the member first starts, and stored in its write-ahead log (WAL). */
  id: string
  clusterId: string
  readonly config: EtcdConfig
  readonly walPath: string
  /** The entries that were written to the WAL and are not trimmed yet, by log index. */
  readonly wal: Table<number, Entry>
  /**
   * A member that starts without data asks its peers for the member list. This is the number of replies that are still
   * outstanding.
   */
  probes: number
  /**
   * When the member next checks that the cluster knows its name and client URL. It is the constant `never` after a
   * check has found them in the membership.
   */
  publishAt: Micros
  /** TLS settings for peer connections, or undefined without TLS. */
  peerTls: ClientTls | undefined
  logLines: readonly LogLine[]
  /** Until when each recurring warning is suppressed. */
  readonly quietUntil: Table<string, Micros>
  /** If set, the process exits with this code after handling the current event. */
  exitCode: number | undefined
  store: MvccState
  readonly group: RaftState
  /** The expiry times of leases. Empty unless this member is the leader. */
  lessor: Lessor
  /** When this process started. The leader's lease expiry checks are aligned to it. */
  readonly startedAt: Micros
  term: number
  /** The leader's ID, or empty if unknown. */
  leader: string
  /**
   * Log indexes: the last entry applied to the store (`applied`), synced to disk (`synced`), written to the WAL
   * (`written`) and appended in memory (`last`).
   */
  applied: number
  synced: number
  written: number
  last: number
  /** The last index found on disk at startup. The store is stale until that entry is applied again. */
  readonly recovered: number
  /** The term of the entry that was applied last. */
  appliedTerm: number
  /**
   * `syncs` and `syncsDone` count the fsyncs started and completed. `syncing` is whether one is running, and `unsynced`
   * is whether another is needed after it.
   */
  syncs: number
  syncsDone: number
  syncing: boolean
  unsynced: boolean
  syncStartedAt: number
  /** Linearizable reads that wait for a slow fsync. */
  readonly stalled: MemberState["early"]
  readonly pending: Table<number, Pending>
  /**
   * `snapshot` is the log index of the last snapshot, and `trimmed` is the index of the last entry trimmed from the
   * WAL.
   */
  snapshot: number
  trimmed: number
  /** Requests queued while there is no leader, in arrival order. */
  readonly early: Table<
    number,
    { readonly client: Handle; readonly request: EtcdRequest | IndexRequest | ForwardRequest; readonly cause: EventId }
  >
  readonly watches: Table<number, Watch>
  /** Watch IDs by connection and stream number. */
  readonly watchOfStream: Table<string, number>
  readonly watchIndex: WatchIndex
  nextWatch: number
}

export function newMember(config: EtcdConfig, recovered: Recovered, now: Micros): MemberState {
  const { wal, db: snapshot } = recovered
  const { id, clusterId, term, vote } = wal
  const entries = wal.entries.values(snapshot.index + 1)
  const last = entries.at(-1)?.index ?? snapshot.index
  return {
    net: noSockets(),
    name: config.name,
    id,
    clusterId,
    config,
    walPath: walPath(config.dataDirectory),
    wal: wal.entries.clone(),
    probes: 0,
    peerTls: config.peerTls,
    publishAt: now,
    logLines: noLogLines,
    quietUntil: new Table(),
    exitCode: undefined,
    store: cloneMvcc(snapshot.store),
    group: newRaftState(id, snapshot.membership, vote, committedConfiguration(recovered), now),
    lessor: emptyLessor(),
    startedAt: now,
    term,
    leader: "",
    applied: snapshot.index,
    synced: last,
    written: last,
    last,
    recovered: last,
    appliedTerm: snapshot.term,
    syncs: 0,
    syncsDone: 0,
    syncing: false,
    unsynced: false,
    syncStartedAt: 0,
    stalled: new Table(),
    pending: new Table(
      entries.map((entry) => [entry.index, Object.freeze({ entry, client: undefined, since: now, cause: nothing })]),
    ),
    snapshot: snapshot.index,
    trimmed: (wal.entries.first()?.[0] ?? snapshot.index + 1) - 1,
    early: new Table(),
    watches: new Table(),
    watchOfStream: new Table(),
    watchIndex: new Table(),
    nextWatch: 1,
  }
}

export const headerOf = ({ clusterId, id, leader, term, applied, store }: MemberState): Header =>
  Object.freeze({ cluster: clusterId, member: id, leader, term, index: applied, revision: store.revision })

/** A member's name, or its ID if it has no name yet because it has not started. */
export const nameOf = ({ group }: Pick<MemberState, "group">, id: string): string =>
  memberOf(group.membership, id)?.name || id

/** Sends a response, if there is a client. */
export function sendResponse(
  state: MemberState,
  context: Context,
  client: Handle | undefined,
  response: EtcdResponses[keyof EtcdResponses] | EtcdFailure,
): void {
  if (client) respond(context, state.net, client, deepFreeze(response))
}
