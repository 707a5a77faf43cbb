// What the history shows while an incident is replayed.
import { seconds } from "../../../../core/base/time.ts"
import type { ClusterHistory, HistoryPlot, Interval, Lane, ReplaySubject } from "../../../../worker/protocol/history.ts"
import type { GraphSeries, GraphUnit, IncidentRecord } from "../../../../worker/protocol/metrics.ts"

const units: Readonly<Record<GraphUnit, readonly [unit: string, factor: number]>> = {
  number: ["", 1],
  rate: ["/s", 1],
  ratio: ["%", 100],
  seconds: ["s", 1],
  cores: ["m", 1_000],
  bytes: ["Mi", 2 ** -20],
}

/** What the first alert measures. Of several series, it is the one that moved most within the period. */
export function alertPlot({ alerts: [alert], axis, graph }: IncidentRecord, period: Interval): HistoryPlot | undefined {
  if (!alert || !graph) return undefined
  const [unit, factor] = units[graph.unit]
  const times = axis.times.map((at) => at / seconds(1))
  const pointsOf = ({ values }: GraphSeries): HistoryPlot["points"] =>
    times.flatMap((at, i) => {
      const value = values[i] ?? null
      const isInPeriod = at <= period.until && (times[i + 1] ?? Infinity) > period.from
      return isInPeriod ? [[Math.max(at, period.from), value && Number((value * factor).toPrecision(3))] as const] : []
    })
  const [points] = graph.series
    .filter(({ isLimit }) => !isLimit)
    .map(pointsOf)
    .toSorted((a, b) => movementOf(b) - movementOf(a))
  const limit = graph.series.find(({ isLimit }) => isLimit)
  const threshold = (limit && pointsOf(limit).at(-1)?.[1]) ?? undefined
  return points && { label: alert.name, unit, points, alert: { firedAt: alert.firedAt / seconds(1), threshold } }
}

function movementOf(points: HistoryPlot["points"]): number {
  const values = points.map(([, value]) => value ?? 0)
  return Math.max(...values) - Math.min(...values)
}

/** The alert's measure and the lanes that the incident is about. Requests are left out if none failed. */
export function replayHistory(
  history: ClusterHistory,
  { beganAt, atFault, involved }: ReplaySubject,
  plot: HistoryPlot | undefined,
): ClusterHistory {
  const isAmong = (keys: readonly string[], { key, group }: Lane): boolean => keys.includes(key) || keys.includes(group)
  const hasInvolved = history.lanes.some((lane) => isAmong(involved, lane))
  const lanes = history.lanes
    .filter((lane) => (hasInvolved ? isAmong(involved, lane) : lane.requests.some(({ failed }) => failed > 0)))
    .map((lane) => (isAmong(atFault, lane) ? { ...lane, atFaultSince: beganAt } : lane))
  return {
    ...history,
    lanes,
    stacks: (history.stacks ?? []).filter(({ group }) => involved.includes(group)),
    traffic: history.traffic.filter(({ failed }) => failed > 0 || !plot),
    plots: plot ? [plot] : [],
  }
}
