import { collectionPath, queryText } from "../../core/api/path.ts"
import type { ApiObject, List, WatchEvent } from "../../core/api/meta.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { instantNow, nextOf, week, type Run, type StreamBatch } from "../../machine/command-kit/effects.ts"
import type { Attempt } from "./client.ts"
import type { Call } from "./command.ts"
import { CommandError, type Failure } from "../../machine/command-kit/errors.ts"
import type { Target } from "./targets.ts"

/** Handles each watch event of a wait. Returning `true` ends the wait. */
export type Until = (event: WatchEvent) => Run<boolean>

/**
 * The initial and maximum delay of the exponential backoff for reopening a broken watch. Upstream: client-go's
 * reflector.
 */
const initialBackoff = seconds(1)
const maxBackoff = seconds(30)

/** The deadline of a stream that is opened now, according to `--request-timeout`. */
export function* endOfStream({ client }: Call): Run<number> {
  return (yield* instantNow()) + (client.limit ?? week)
}

/** The next events of the open stream, or "over" if the stream has ended or the deadline `end` has passed. */
export function* nextBefore(end: number): Run<StreamBatch> {
  const left = end - (yield* instantNow())
  const events = left > 0 ? yield* nextOf(left as Micros) : "over"
  return events.length === 0 ? "over" : events
}

/**
 * Watches one object from a resourceVersion until `until` returns true. Reopens the watch if it ends or breaks, and
 * relists if the version has expired. Returns false on timeout, or if the environment does not support watches.
 */
export function* watchUntil(call: Call, target: Target, from: string, within: Micros, until: Until): Run<boolean> {
  const end = (yield* instantNow()) + within
  let backoff: number = initialBackoff
  for (let version: string | undefined = from; ;) {
    if (version === undefined) {
      const seen: CurrentState | ListFailure = yield* relist(call, target)
      if ("event" in seen && (yield* until(seen.event))) return true
      version = seen.version
    }
    if (version !== undefined) {
      const head = yield* call.client.watch(watchPath(target, version))
      if (isStatus(head, 405)) return false
      if (head.ok) {
        backoff = initialBackoff
        const events: boolean | WatchEnded = yield* readWatch(end, version, until)
        if (typeof events === "boolean") return yield* stop(events)
        version = events.version
      } else if (isStatus(head, 410)) version = undefined
    }
    const left = end - (yield* instantNow())
    if (left <= 0) return false
    yield { type: "sleep", micros: Math.min(backoff, left) as Micros }
    backoff = Math.min(backoff * 2, maxBackoff)
  }
}

const isStatus = (attempt: Attempt<unknown>, code: number): boolean =>
  !attempt.ok && attempt.failure.type === "status" && attempt.failure.status.code === code

const watchPath = ({ kind, namespace, name }: Target, version: string): string =>
  collectionPath(kind, namespace) +
  queryText({ fieldSelector: `metadata.name=${name}`, resourceVersion: version, watch: true })

/** A watch that has ended, and the resourceVersion to resume from, if any. */
interface WatchEnded {
  readonly version: string | undefined
}

/**
 * Reads a watch's events. Returns true once `until` accepts one, false if the deadline `end` passes, and a `WatchEnded`
 * if the watch ends first.
 */
function* readWatch(end: number, from: string, until: Until): Run<boolean | WatchEnded> {
  for (let version = from; ;) {
    const left = end - (yield* instantNow())
    if (left <= 0) return false
    const events = (yield* nextOf(left as Micros)) as StreamBatch<WatchEvent>
    if (events === "over") return { version }
    for (const event of events) {
      if (event.type === "ERROR") return { version: undefined }
      version = event.object.metadata.resourceVersion ?? version
      if (event.type !== "BOOKMARK" && (yield* until(event))) return true
    }
  }
}

/** An object's current state, as a MODIFIED or DELETED event. */
interface CurrentState {
  readonly event: WatchEvent
  readonly version: string
}

interface ListFailure {
  readonly version: undefined
  readonly failure: Failure
}

function* relist({ client }: Call, { kind, namespace, name }: Target): Run<CurrentState | ListFailure> {
  const now = yield* client.raw(
    "GET",
    collectionPath(kind, namespace) + queryText({ fieldSelector: `metadata.name=${name}` }),
  )
  if (!now.ok) return { version: undefined, failure: now.failure }
  const {
    items: [object],
    metadata,
  } = now.body as List<ApiObject>
  const version = metadata.resourceVersion ?? ""
  return object
    ? { event: { type: "MODIFIED", object }, version }
    : {
        event: {
          type: "DELETED",
          object: { apiVersion: kind.apiVersion, kind: kind.kind, metadata: { name, namespace } },
        },
        version,
      }
}

function* stop(result: boolean): Run<boolean> {
  yield { type: "unwatch" }
  return result
}

/**
 * Sleeps for `time`. Returns false if the clock did not advance, as when kubectl runs against a snapshot of a cluster,
 * where further waiting is pointless.
 */
export function* pause(time: Micros): Run<boolean> {
  const before = yield* instantNow()
  yield { type: "sleep", micros: time }
  return (yield* instantNow()) > before
}

/**
 * Waits until an object is deleted, or replaced by one with another UID. Returns false on timeout, and throws if the
 * first request fails.
 */
export function* untilGone(call: Call, target: Target, uid: string | undefined, within: Micros): Run<boolean> {
  // eslint-disable-next-line require-yield -- other conditions have something to say on the way
  const isGone = function* ({ type, object }: WatchEvent): Run<boolean> {
    return type === "DELETED" || (uid !== undefined && object.metadata.uid !== uid)
  }
  const now = yield* relist(call, target)
  if ("failure" in now) throw new CommandError([now.failure])
  if (yield* isGone(now.event)) return true
  return within > 0 && (yield* watchUntil(call, target, now.version, within, isGone))
}
