import { plus, seconds } from "../../core/base/time.ts"
import type { Handle } from "../../machine/net/rpc.ts"
import { nothing, type Context } from "../../core/sim/types.ts"
import { apply } from "./apply.ts"
import { isAlone } from "./raft/raft.ts"
import type { LogPosition } from "./raft/messages.ts"
import { sendResponse, type MemberState, type Pending } from "./member.ts"
import type { Proposal } from "./protocol.ts"
import type { Entry } from "./data-files.ts"
import { removeEntries, trim, writeDb, writeWal } from "./wal.ts"

/** Sent when an fsync completes. Everything written before it started is now durable. */
export interface LogSynced {
  readonly type: "etcd/synced"
  readonly written: number
  /** The fsync's sequence number. */
  readonly sync: number
}

/** The name of the timer that fires when the oldest pending proposal may have timed out. */
const requestTimer = "request"

/** etcd's request timeout: 5 s plus two election timeouts of 1 s each. */
const requestTimeout = seconds(7)
/** The number of unapplied entries at which etcd rejects new proposals. */
const pendingMax = 5_000

/**
 * Appends a proposal to the leader's log. The client gets its response when the entry is applied, which requires a
 * quorum to have synced it to disk. On each member, syncing takes one fsync, or two if one is already running. If too
 * many entries are pending, responds with an error and returns false.
 */
export function propose(state: MemberState, context: Context, proposal: Proposal, client: Handle | undefined): boolean {
  if (state.pending.size >= pendingMax) {
    sendResponse(state, context, client, { error: "etcdserver: too many requests" })
    return false
  }
  append(state, context, proposal, client)
  if (context.armed(requestTimer) === undefined)
    context.backgroundTimer(requestTimer, plus(context.now, requestTimeout), { type: "etcd/request" })
  if (!state.syncing) flush(state, context)
  return true
}

/** Appends a new entry in the leader's term. */
export function append(
  state: MemberState,
  context: Context,
  proposal: Proposal | null,
  client: Handle | undefined,
): void {
  appendEntry(state, context, { index: state.last + 1, term: state.term, proposal }, client)
}

/** Appends an entry to the in-memory log. */
export function appendEntry(state: MemberState, context: Context, entry: Entry, client?: Handle): void {
  state.last = entry.index
  state.pending.set(entry.index, { entry, client, since: context.now, cause: context.cause })
}

/**
 * Truncates the uncommitted entries from `index` on, which conflict with the leader's log. Their clients get "leader
 * changed", meaning that the outcome is unknown.
 */
export function truncateFrom(state: MemberState, context: Context, index: number): void {
  for (const { entry, client, cause } of state.pending.values(index)) {
    state.pending.delete(entry.index)
    context.onBehalf(cause, () => sendResponse(state, context, client, { error: "etcdserver: leader changed" }))
  }
  removeEntries(state, index, state.written)
  state.last = index - 1
  state.written = Math.min(state.written, state.last)
  state.synced = Math.min(state.synced, state.last)
}

/**
 * Makes sure that an fsync will cover everything changed so far, and returns that fsync's sequence number. It starts at
 * once, or after the one that is running.
 */
export function persist(state: MemberState, context: Context): number {
  if (state.syncing) state.unsynced = true
  else flush(state, context)
  return state.syncs + (state.unsynced ? 1 : 0)
}

/**
 * Writes the new entries to the write-ahead log (WAL) and starts an fsync. Entries proposed while it runs are batched
 * into the next fsync.
 */
export function flush(state: MemberState, context: Context): void {
  const { disk } = context
  const unwritten = state.pending.values(state.written + 1)
  const [first] = unwritten
  for (const { entry } of unwritten) state.wal.set(entry.index, entry)
  // Trim the entries that the last snapshot covers. This is safe because no fsync is running, so that snapshot is
  // durable. Trim at most twice as many entries as are being written, so that the log shrinks gradually instead of in
  // one long step.
  const through = state.snapshot - (isAlone(state.group) ? 0 : state.config.catchUpEntries)
  trim(state, through, 2 * (state.last - state.written))
  state.written = state.last
  if (state.applied - state.snapshot >= state.config.snapshotCount) writeDb(state, disk)
  writeWal(state, disk)
  state.syncing = true
  state.syncStartedAt = context.now
  state.unsynced = false
  const synced: LogSynced = { type: "etcd/synced", written: state.written, sync: ++state.syncs }
  context.onBehalf(first?.cause ?? nothing, () => disk.sync(synced))
}

export function onSynced(state: MemberState, { written, sync }: LogSynced): void {
  state.synced = Math.min(written, state.written)
  state.syncing = false
  state.syncsDone = sync
}

/** Applies the committed entries that this member has synced, and responds to their clients. */
export function applyCommitted(state: MemberState, context: Context): void {
  const committed = state.pending.values(undefined, Math.min(state.group.commit, state.synced) + 1)
  if (committed.length === 0) return
  for (const { entry } of committed) state.pending.delete(entry.index)
  apply(state, context, committed)
}

/** An entry's term, or undefined if the entry is not in the log. */
export function termAt(state: MemberState, index: number): number | undefined {
  if (index === 0) return 0
  if (index === state.applied) return state.appliedTerm
  return (state.pending.get(index)?.entry ?? state.wal.get(index))?.term
}

export const lastPosition = (state: MemberState): LogPosition =>
  Object.freeze({ index: state.last, term: termAt(state, state.last) ?? 0 })

/** Up to `max` entries, starting at `index`. */
export function entriesFrom(state: MemberState, index: number, max: number): readonly Entry[] {
  const found: Entry[] = []
  for (let i = index; i <= state.last && found.length < max; i++) {
    const entry = state.pending.get(i)?.entry ?? state.wal.get(i)
    if (entry) found.push(entry)
  }
  return found
}

/** Fails the requests that have timed out. As in etcd, their entries stay in the log and may still be applied. */
export function onRequestTimer(state: MemberState, context: Context): void {
  let next: Pending | undefined
  for (const pending of state.pending.values()) {
    if (pending.since + requestTimeout > context.now) {
      next = pending
      break
    }
    context.onBehalf(pending.cause, () =>
      sendResponse(state, context, pending.client, { error: "etcdserver: request timed out" }),
    )
  }
  if (next) context.backgroundTimer(requestTimer, plus(next.since, requestTimeout), { type: "etcd/request" })
}
