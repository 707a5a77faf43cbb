// What a figure draws of one run, and nothing more, so that many runs can be stored. Times are seconds since its start.
import type { Delay, HistoryAction, HistoryMark, HistoryPlot, Interval, StateSpan } from "../history/contract.ts"

export interface Drawing {
  readonly actions: readonly HistoryAction[]
  readonly rows: readonly FigureRow[]
}

export type FigureRow = RequestsRow | LanesRow | PlotRow | BinsRow

interface Row {
  /** The same in every run. */
  readonly key: string
  /** The author's text. */
  readonly label?: string
  /** The name of its stream, workload or node. */
  readonly name?: string
}

export interface RequestsRow extends Row {
  readonly type: "requests"
  /** Each count covers this many seconds, from the start of the axis. */
  readonly step: number
  readonly succeeded: readonly number[]
  readonly failed: readonly number[]
  readonly retried?: readonly number[]
  readonly bursts: readonly FailureBurst[]
}

export interface FailureBurst extends Interval {
  readonly failed: number
}

export interface LanesRow extends Row {
  readonly type: "lanes"
  readonly of: "pods" | "pod" | "node" | "service" | "workload" | "leader" | "value" | "interval" | "throttling"
  readonly lanes: readonly FigureLane[]
  /** The longest of each type. */
  readonly delays?: readonly Delay[]
  /** The times at which a new period of a CPU quota begins. */
  readonly periods?: readonly number[]
}

export interface FigureLane {
  /** Set for a StatefulSet's Pod, whose name is the same in every run. */
  readonly name?: string
  readonly spans: readonly FigureSpan[]
  readonly marks?: readonly Pick<HistoryMark, "at" | "type">[]
  /** When its machine did not work. */
  readonly outages?: readonly Interval[]
  /** When requests to this Pod failed. */
  readonly failedAt?: readonly number[]
}

export interface FigureSpan extends Pick<StateSpan, "from" | "until" | "state" | "look"> {
  /** Set for a ready Pod, if its row has Pods of several templates. */
  readonly age?: "old" | "new"
  /** The `versionIndex` of a ready Pod, unless its `age` implies it. Read it with `versionIndexOf`. */
  readonly versionIndex?: number
}

export type PlotLine = Omit<HistoryPlot, "unit">

export interface PlotRow extends Row {
  readonly type: "plot"
  readonly unit: string
  readonly lines: readonly PlotLine[]
  readonly threshold?: PlotLine
}

export interface BinsRow extends Row {
  readonly type: "bins"
  readonly unit: string
  readonly nodes: readonly Bin[]
  readonly pending: readonly BinItem[]
}

export interface Bin {
  readonly name: string
  readonly capacity: number
  /** What the cluster's own Pods request. */
  readonly system: number
  readonly pods: readonly BinItem[]
}

export interface BinItem {
  readonly workload: string
  readonly request: number
}
