import type { CountOverTime, Interval } from "../../../worker/protocol/history.ts"

/** How the number of ready Pods developed. A "dip" has recovered, and a "fall" has not, and an "uneven" one had several levels. */
export interface ReadyTrend {
  readonly type: "steady" | "surge" | "rise" | "uneven" | "dip" | "fall"
  readonly from: number
  readonly to: number
  readonly peak: number
  /** The total time below `from`. */
  readonly seconds: number
}

/** A count that holds for less than this is a step on the way, not a level. */
const levelSeconds = 5

const totalSeconds = (steps: readonly { readonly seconds: number }[]): number =>
  steps.reduce((sum, { seconds }) => sum + seconds, 0)

export function readyTrend(ready: CountOverTime, { from, until }: Interval): ReadyTrend {
  const start = ready.findLast(([at]) => at <= from)?.[1] ?? 0
  const points = [[from, start] as const, ...ready.filter(([at]) => from < at && at < until)]
  const steps = points.map(([at, count], i) => ({ count, seconds: (points[i + 1]?.[0] ?? until) - at }))
  const end = steps.at(-1)?.count ?? start
  const peak = Math.max(...steps.map(({ count }) => count))
  const levels = steps.filter(({ seconds }) => seconds >= levelSeconds).map(({ count }) => count)
  const base = start || (levels.find((count) => count > 0) ?? 0)
  const firstPeak = levels.find((count, i) => count > (levels[i + 1] ?? -1)) ?? base
  // Pods that are added before an outage raise the level from which it counts, but a rollout's surge does not.
  const level = Math.max(base, Math.min(firstPeak, end))
  const below = steps.slice(steps.findIndex(({ count }) => count >= level)).filter(({ count }) => count < level)
  if (below.length === 0)
    return { type: peak > end ? "surge" : end > start ? "rise" : "steady", from: start, to: end, peak, seconds: 0 }
  const to = Math.min(...below.map(({ count }) => count))
  const seconds = totalSeconds(below)
  const isEven = totalSeconds(below.filter(({ count }) => count === to)) >= seconds * 0.9
  return { type: !isEven ? "uneven" : end < level ? "fall" : "dip", from: level, to, peak, seconds }
}
