import { micros, type Micros } from "../../../core/base/time.ts"
import type { Curve } from "../../../worker/protocol/time.ts"
import type { HistoryPlot } from "../../../worker/protocol/history.ts"

/** The value of a curve at a time; undefined before its first point. */
export function valueAt({ at, values }: Curve, time: Micros): number | undefined {
  const index = at.findLastIndex((each) => each <= time)
  return index < 0 ? undefined : values[index]
}

/** The points of a curve from `from` on, for a plot. */
export const pointsSince = (curve: Curve, from: Micros): HistoryPlot["points"] => [
  [from / 1e6, valueAt(curve, from) ?? 0],
  ...curve.at.flatMap((at, i) => (at > from ? [[at / 1e6, curve.values[i] ?? 0] as const] : [])),
]

/** How the number of ready Pods developed over a time range. */
export type Trend =
  | { readonly type: "steady"; readonly from: number }
  /**
   * The number fell from `from` to a minimum of `to`, and was below `from` for `micros` in total. `recovered` means
   * that it ended at `from` or higher.
   */
  | {
      readonly type: "dip"
      readonly from: number
      readonly to: number
      readonly micros: Micros
      readonly recovered: boolean
    }
  | { readonly type: "rise"; readonly from: number; readonly to: number }

/** The trend of a curve, relative to its value at the fork. */
export function trendOf(curve: Curve, since: Micros, until: Micros): Trend {
  const from = valueAt(curve, since) ?? 0
  const steps = curve.at.flatMap((at, i) => (at > since && at <= until ? [{ at, value: curve.values[i] ?? 0 }] : []))
  let lowest = from
  let low = 0
  let before = { at: since, value: from }
  for (const step of [...steps, { at: until, value: from }]) {
    if (before.value < from) low += step.at - before.at
    lowest = Math.min(lowest, before.value)
    before = step
  }
  const last = steps.at(-1)?.value ?? from
  if (lowest < from) return { type: "dip", from, to: lowest, micros: micros(low), recovered: last >= from }
  return last > from ? { type: "rise", from, to: last } : { type: "steady", from }
}
