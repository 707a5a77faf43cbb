import type { Micros } from "../base/time.ts"
import type { PlayView } from "../scenarios/view.ts"
import type { Trace } from "../sim/causes.ts"
import type { Input } from "../sim/recording.ts"
import type { EventId } from "../sim/types.ts"
import type { Reason } from "./contract.ts"
import type { Change } from "./ledger.ts"

/**
 * A request for history data that an explanation yields. This lets the page (whose world may span two workers), tests
 * and the CLI share the same logic.
 */
export type Ask =
  /** The causes of an event handled at `at`, across all hosts. */
  | { readonly type: "trace"; readonly event: EventId; readonly at: Micros }
  /** The changes written by the API requests that these events delivered. */
  | { readonly type: "wrote"; readonly events: readonly EventId[] }
  /** The change made at an etcd revision; undefined if unknown. */
  | { readonly type: "revision"; readonly revision: number }
  /** The changes of an object, oldest first. */
  | { readonly type: "changes"; readonly key: string }
  /** The external inputs, oldest first. */
  | { readonly type: "inputs" }
  /** The scenario run, without what is hidden from the user. */
  | { readonly type: "play" }
  /** What currently keeps an object from its desired state. */
  | { readonly type: "waits"; readonly key: string }

/** A computation that yields history requests and receives their results. */
export type Telling<T> = Generator<Ask, T, unknown>

export function* askTrace(event: EventId, at: Micros): Telling<Trace> {
  return (yield { type: "trace", event, at }) as Trace
}

export function* askWrote(events: readonly EventId[]): Telling<readonly Change[]> {
  return events.length === 0 ? [] : ((yield { type: "wrote", events }) as readonly Change[])
}

/**
 * The change at a revision. It traces `event` first, because that replays the part of history that contains the change.
 */
export function* askRevision(revision: number, event: EventId, at: Micros): Telling<Change | undefined> {
  yield* askTrace(event, at)
  return (yield { type: "revision", revision }) as Change | undefined
}

export function* askChanges(key: string): Telling<readonly Change[]> {
  return (yield { type: "changes", key }) as readonly Change[]
}

export function* askInputs(): Telling<readonly Input[]> {
  return (yield { type: "inputs" }) as readonly Input[]
}

export function* askPlay(): Telling<PlayView | undefined> {
  return (yield { type: "play" }) as PlayView | undefined
}

export function* askWaits(key: string): Telling<readonly Reason[]> {
  return (yield { type: "waits", key }) as readonly Reason[]
}
