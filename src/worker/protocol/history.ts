import type { ClusterHistory, HistoryAction, Interval } from "../../world/history/contract.ts"
import type { FigureHistory } from "../../world/history/figure-history.ts"

export { countOverTime, type CountOverTime, type FigureHistory } from "../../world/history/figure-history.ts"
export type { MarkType } from "../../world/cluster/journal/journal.ts"
export { shifted } from "../../world/history/intervals.ts"
export {
  endedRequestCount,
  failedRequestCount,
  type ClusterHistory,
  type Delay,
  type HistoryCause,
  type HistoryMark,
  type HistoryPlot,
  type Interval,
  type Lane,
  type PodStack,
  type RequestCount,
  type StateSpan,
  type TrafficLane,
} from "../../world/history/contract.ts"

export type HistoryRange =
  /** The latest changes, with the action that led to them. `untilNow` adds the quiet time since. */
  | { readonly type: "story"; readonly untilNow?: boolean }
  | { readonly type: "last"; readonly seconds: number }
  /** With `compares`, the page draws only these workloads, and the streams of requests that have their names. */
  | {
      readonly type: "zoom"
      readonly interval: Interval
      readonly replay?: ReplaySubject
      readonly compares?: readonly string[]
    }

/** What an incident's replay is about. */
export interface ReplaySubject {
  readonly beganAt: number
  /** The keys of the objects at fault. */
  readonly atFault: readonly string[]
  /** The keys of the objects and workloads whose lanes are drawn, even if nothing changed in them. */
  readonly involved: readonly string[]
}

/** The history of the whole branch, also while the cluster is rewound. */
export type HistoryFacts =
  /** `axis` can end later than the history, which then grows into it. */
  | {
      readonly type: "kept"
      readonly history: ClusterHistory
      readonly axis: Interval
      readonly pair?: readonly [BranchHistory, BranchHistory]
    }
  | { readonly type: "too large"; readonly nodesMax: number }

/** One of two branches that are shown side by side. The older one comes first. */
export interface BranchHistory {
  readonly branch: number
  readonly history: FigureHistory
  readonly axis: Interval
  /** Set if a scenario's clock started at different times on the two branches. The axes then count from there. */
  readonly origin?: number
  /** The commands that failed here, but succeeded at the same time on the older branch. */
  readonly failedCommands: readonly HistoryAction[]
}
