import type { HistoryPlot, Interval } from "../history/contract.ts"
import { clipTo, includesTime } from "../history/intervals.ts"

/** Converts cluster times to those of a figure, and drops what lies outside its axis. */
export class TimeFrame {
  readonly axis: Interval
  /** The axis in cluster time. */
  readonly window: Interval
  readonly #origin: number
  readonly #decimals: number

  /** `origin` is the cluster time that the figure calls 0. */
  constructor(origin: number, axis: Interval) {
    this.axis = axis
    this.window = { from: origin + axis.from, until: origin + axis.until }
    this.#origin = origin
    this.#decimals = axis.until - axis.from < 10 ? 4 : 2
  }

  time(at: number): number {
    return Number((at - this.#origin).toFixed(this.#decimals)) || 0
  }

  interval<T extends Interval>(interval: T): T {
    return { ...interval, from: this.time(interval.from), until: this.time(interval.until) }
  }

  intervals<T extends Interval>(intervals: readonly T[]): T[] {
    return clipTo(this.window, intervals)
      .map((each) => this.interval(each))
      .filter(({ from, until }) => from < until)
  }

  events<T extends { readonly at: number }>(events: readonly T[]): T[] {
    return events.map((each) => ({ ...each, at: this.time(each.at) })).filter(({ at }) => includesTime(this.axis, at))
  }

  points(points: HistoryPlot["points"]): HistoryPlot["points"] {
    const held = points.map(([from, value], i) => ({ from, until: points[i + 1]?.[0] ?? Infinity, value }))
    return this.intervals(held).map(({ from, value }) => [from, value && Number(value.toPrecision(5))])
  }
}
