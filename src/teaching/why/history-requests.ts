import type { Micros } from "../../core/base/time.ts"
import type { Trace } from "../../core/sim/causes.ts"
import type { Input } from "../../core/sim/recording.ts"
import type { EventId } from "../../core/sim/types.ts"
import type { ScenarioRunView } from "../../world/scenarios/view.ts"
import type { Findings } from "../diagnosis/diagnose.ts"
import type { Change } from "./ledger.ts"

/**
 * A request for history data, which the generators that build explanations yield. The page (whose simulation may span
 * two workers), tests and the CLI each answer these requests in their own way, and share the rest of the logic.
 */
export type HistoryRequest =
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
export type HistoryQuery<T> = Generator<HistoryRequest, T, unknown>

export function* requestTrace(event: EventId, at: Micros): HistoryQuery<Trace> {
  return (yield { type: "trace", event, at }) as Trace
}

export function* requestWrites(events: readonly EventId[]): HistoryQuery<readonly Change[]> {
  return events.length === 0 ? [] : ((yield { type: "wrote", events }) as readonly Change[])
}

/**
 * The change at a revision. It traces `event` first, because that replays the part of history that contains the change.
 */
export function* requestRevision(revision: number, event: EventId, at: Micros): HistoryQuery<Change | undefined> {
  yield* requestTrace(event, at)
  return (yield { type: "revision", revision }) as Change | undefined
}

export function* requestChanges(key: string): HistoryQuery<readonly Change[]> {
  return (yield { type: "changes", key }) as readonly Change[]
}

export function* requestInputs(): HistoryQuery<readonly Input[]> {
  return (yield { type: "inputs" }) as readonly Input[]
}

export function* requestScenarioRun(): HistoryQuery<ScenarioRunView | undefined> {
  return (yield { type: "play" }) as ScenarioRunView | undefined
}

export function* requestFindings(key: string): HistoryQuery<Findings> {
  return (yield { type: "waits", key }) as Findings
}
