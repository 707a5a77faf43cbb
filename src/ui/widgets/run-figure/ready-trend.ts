import type { CountOverTime, Interval } from "../../../worker/protocol/history.ts"

/** How the number of ready Pods developed. A "dip" has recovered, and a "fall" has not. */
export interface ReadyTrend {
  readonly type: "steady" | "surge" | "rise" | "dip" | "fall"
  readonly from: number
  readonly to: number
  /** The total time below `from`. */
  readonly seconds: number
}

export function readyTrend(ready: CountOverTime, { from, until }: Interval): ReadyTrend {
  const start = ready.findLast(([at]) => at <= from)?.[1] ?? 0
  const points = [[from, start] as const, ...ready.filter(([at]) => from < at && at < until)]
  const steps = points.map(([at, count], i) => ({ count, seconds: (points[i + 1]?.[0] ?? until) - at }))
  const end = steps.at(-1)?.count ?? start
  const firstPeak = steps.find(({ count }, i) => count > (steps[i + 1]?.count ?? -1))?.count ?? start
  // Pods that are added before an outage raise the level from which it counts, but a rollout's surge does not.
  const level = start === 0 ? firstPeak : Math.max(start, Math.min(firstPeak, end))
  const below = steps.slice(steps.findIndex(({ count }) => count >= level)).filter(({ count }) => count < level)
  if (below.length === 0)
    return { type: end > start ? "rise" : firstPeak > start ? "surge" : "steady", from: start, to: end, seconds: 0 }
  return {
    type: end < level ? "fall" : "dip",
    from: level,
    to: Math.min(...below.map(({ count }) => count)),
    seconds: below.reduce((sum, { seconds }) => sum + seconds, 0),
  }
}
