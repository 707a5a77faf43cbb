import { micros, type Micros } from "../../../core/base/time.ts"
import type { Compared, Curve } from "../../../worker/protocol/time.ts"

/**
 * The chart also shows some time before the two compared branches fork. This is its length, as a fraction of the time
 * after the fork.
 */
const before = 0.25

/** The value of a curve at a time; undefined before its first point. */
export function valueAt({ at, values }: Curve, time: Micros): number | undefined {
  const index = at.findLastIndex((each) => each <= time)
  return index < 0 ? undefined : values[index]
}

/** Aligns two step curves on the same times, each up to its own end. */
export function alignCurves(
  curves: readonly [Curve, Curve],
  ends: readonly [Micros, Micros],
): {
  readonly at: readonly Micros[]
  readonly values: readonly [readonly (number | null)[], readonly (number | null)[]]
} {
  const at = [
    ...new Set([...curves.flatMap((curve, i) => curve.at.filter((each) => each <= (ends[i] ?? 0))), ...ends]),
  ].sort((a, b) => a - b)
  const held = (curve: Curve, end: Micros): readonly (number | null)[] =>
    at.map((time) => (time > end ? null : (valueAt(curve, time) ?? null)))
  return { at, values: [held(curves[0], ends[0]), held(curves[1], ends[1])] }
}

/**
 * The time range to plot: from some time before the fork to the end of the longer branch. If neither branch extends
 * past the fork, the range starts at time 0.
 */
export function timeRangeOf({
  forkedAt,
  ends,
}: Pick<Compared, "forkedAt" | "ends">): readonly [from: Micros, until: Micros] {
  const until = Math.max(...ends)
  return [
    until > forkedAt ? micros(Math.max(0, Math.round(forkedAt - (until - forkedAt) * before))) : micros(0),
    micros(Math.max(until, forkedAt + 1_000_000)),
  ]
}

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
