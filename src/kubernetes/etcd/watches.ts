import { type Micros, minutes, plus, seconds } from "../../core/base/time.ts"
import { end, type Handle, push, respond } from "../../machine/net/rpc.ts"
import type { Context, EventId } from "../../core/sim/types.ts"
import { changesFrom } from "./history.ts"
import type { Change, Revision } from "./key-value.ts"
import { headerOf, type MemberState, type Watch } from "./member.ts"
import type { EtcdFailure, Watching, WatchMessage, WatchRequest } from "./protocol.ts"
import { addWatcher, removeWatcher, watchersOf } from "./watch-index.ts"

/** The timer for a watch's periodic progress notification. */
export interface ProgressTimer {
  readonly type: "etcd/progress"
  readonly watch: number
}

/** The changes to send, by watch ID, with the simulation event that caused each change. */
export type Outbox = Map<number, { readonly changes: Change[]; readonly causes: EventId[] }>

/**
 * etcd's `--watch-progress-notify-interval`. Each watch adds a random jitter of up to a tenth of it (`progressJitter`).
 */
const progressInterval = minutes(10)
const progressJitter = seconds(60)

/**
 * Opens a watch and immediately replays the changes since its start revision, whereas real etcd replays them in a loop
 * that runs every 100 ms. If the start revision is compacted, responds with an error and ends the stream.
 */
export function openWatch(state: MemberState, context: Context, stream: Handle, request: WatchRequest): void {
  const { startRevision, prevKv = false, progressNotify } = request
  const from = (startRevision || state.store.revision + 1) as Revision
  const missed = changesFrom(state.store, from, request)
  if (typeof missed === "string") {
    const failure: EtcdFailure = { error: missed, compactRevision: state.store.compacted }
    respond(context, state.net, stream, Object.freeze(failure), "more")
    return end(context, state.net, stream)
  }
  const id = state.nextWatch++
  const keys = Object.freeze(
    request.rangeEnd === undefined ? { key: request.key } : { key: request.key, rangeEnd: request.rangeEnd },
  )
  const progressMicros = (progressNotify ? progressInterval + context.draw("progress", progressJitter) : 0) as Micros
  const watch: Watch = Object.freeze({ id, stream, keys, from, prevKv, progressMicros, quiet: true })
  state.watches.set(id, watch)
  state.watchOfStream.set(streamKey(stream), id)
  addWatcher(state.watchIndex, keys, id)
  const head: Watching = Object.freeze({ header: headerOf(state), watch: id })
  respond(context, state.net, stream, head, "more")
  if (missed.length > 0) sendEvents(state, context, watch, missed)
  if (progressMicros > 0) context.backgroundTimer(timerOf(id), plus(context.now, progressMicros), progressBody(id))
}

/** Removes a watch whose stream was cancelled or whose connection broke. */
export function closeWatch(state: MemberState, context: Context, stream: Handle): void {
  const id = state.watchOfStream.get(streamKey(stream))
  const watch = id === undefined ? undefined : state.watches.get(id)
  if (!watch) return
  state.watches.delete(watch.id)
  state.watchOfStream.delete(streamKey(stream))
  removeWatcher(state.watchIndex, watch.keys, watch.id)
  context.cancel(timerOf(watch.id))
}

/** Ends every watch, for when this member can no longer deliver all changes. */
export function endWatches(state: MemberState, context: Context): void {
  for (const { stream } of state.watches.values()) {
    closeWatch(state, context, stream)
    end(context, state.net, stream)
  }
}

/** Adds the changes after a revision to the outbox of each matching watch. */
export function collect(
  { store, watchIndex, watches }: MemberState,
  outbox: Outbox,
  after: Revision,
  cause: EventId,
): void {
  for (let revision = after + 1; revision <= store.revision; revision++) {
    for (const change of store.log.get(revision) ?? []) {
      for (const id of watchersOf(watchIndex, change.kv.key)) {
        if (revision < (watches.get(id)?.from ?? 0)) continue
        const box = outbox.get(id) ?? { changes: [], causes: [] }
        box.changes.push(change)
        box.causes.push(cause)
        outbox.set(id, box)
      }
    }
  }
}

export function deliver(state: MemberState, context: Context, outbox: Outbox): void {
  for (const [id, { changes, causes }] of outbox) {
    const watch = state.watches.get(id)
    if (watch) context.onBehalf(causes, () => sendEvents(state, context, watch, changes))
  }
}

/** Sends a progress notification. All changes up to its revision were sent earlier, and connections preserve order. */
export function sendProgress(state: MemberState, context: Context, id: number): void {
  const watch = state.watches.get(id)
  if (watch) sendEvents(state, context, watch, [])
}

export function onProgressTimer(state: MemberState, context: Context, id: number): void {
  const watch = state.watches.get(id)
  if (!watch) return
  if (watch.quiet) sendEvents(state, context, watch, [])
  else state.watches.set(id, Object.freeze({ ...watch, quiet: true }))
  context.backgroundTimer(timerOf(id), plus(context.now, watch.progressMicros), progressBody(id))
}

function sendEvents(state: MemberState, context: Context, watch: Watch, changes: readonly Change[]): void {
  const events = watch.prevKv ? changes : changes.map((change) => ({ ...change, previous: null }))
  const message: WatchMessage = { header: headerOf(state), events }
  push(context, state.net, watch.stream, [message])
  if (watch.quiet && changes.length > 0) state.watches.set(watch.id, Object.freeze({ ...watch, quiet: false }))
}

const streamKey = ({ connection, stream }: Handle): string => `${connection}/${stream}`
const timerOf = (watch: number): string => `progress/${watch}`
const progressBody = (watch: number): ProgressTimer => ({ type: "etcd/progress", watch })
