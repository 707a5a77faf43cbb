// The rows of a history's chart, from top to bottom.
import type {
  ClusterHistory,
  Delay,
  HistoryPlot,
  Lane,
  PodStack,
  TrafficLane,
} from "../../../worker/protocol/history.ts"

type RowContent =
  | { readonly type: "traffic" | "retries"; readonly traffic: TrafficLane }
  | { readonly type: "lane" | "machine" | "heading"; readonly lane: Lane }
  | { readonly type: "delay"; readonly delay: Delay }
  | { readonly type: "stack"; readonly stack: PodStack }
  | { readonly type: "plot"; readonly plot: HistoryPlot }

export type HistoryRow = RowContent & { readonly key: string; readonly height: number }

export const barHeight = 18
export const plotHeight = 66

/** An alert and the users' requests come first, so that they stay in place while lanes are added. */
export function historyRows(history: ClusterHistory, isCompact: boolean): readonly HistoryRow[] {
  const { traffic, lanes, stacks = [], plots = [] } = history
  const rows = traffic.flatMap((each): HistoryRow[] => {
    const types = each.retries && !isCompact ? (["traffic", "retries"] as const) : (["traffic"] as const)
    return types.map((type) => ({ type, key: `${type} ${each.name}`, traffic: each, height: isCompact ? 22 : 28 }))
  })
  const labelled = new Set<string>()
  const hasPodRequests = !isCompact && lanes.some(({ requests }) => requests.length > 0)
  for (const [i, lane] of lanes.entries()) {
    const { key, type, group } = lane
    const gap = isCompact ? 2 : (type === "pod" && hasPodRequests ? 9 : 4) + (lanes[i + 1]?.group === group ? 0 : 6)
    if (type === "value") rows.push({ type: "heading", key: `heading ${key}`, lane, height: 18 })
    if (type === "node" && lane.failures.length > 0 && (!isCompact || lane.spans.length === 0))
      rows.push({ type: "machine", key: `machine ${key}`, lane, height: barHeight + 2 })
    if (lane.spans.length > 0 || type !== "node") rows.push({ type: "lane", key, lane, height: barHeight + gap })
    // The same setting usually delays every replica, so only its first interval is labelled.
    for (const delay of isCompact ? [] : lane.delays) {
      if (!labelled.has(delay.setting)) rows.push({ type: "delay", key: delay.setting, delay, height: 24 })
      labelled.add(delay.setting)
    }
  }
  for (const stack of stacks)
    rows.push({ type: "stack", key: `stack ${stack.group}`, stack, height: isCompact ? 40 : 96 })
  for (const [i, plot] of plots.entries()) {
    const row: HistoryRow = { type: "plot", key: `plot ${i}`, plot, height: plotHeight }
    if (plot.alert) rows.unshift(row)
    else rows.push(row)
  }
  return rows
}

/** Only the lanes that say most, for a strip with room for `rowsMax` rows. */
export function highlightsOf(history: ClusterHistory, rowsMax: number): ClusterHistory {
  const traffic = history.traffic.toSorted((a, b) => b.failed - a.failed).slice(0, 1)
  const stacks = history.lanes.some(({ type }) => type === "pod") ? [] : (history.stacks ?? []).slice(0, 1)
  const weightOf = ({ type, spans, marks, failures, requests, atFaultSince }: Lane): number =>
    (atFaultSince === undefined ? 0 : 200) +
    (failures.length > 0 && type === "node" ? 50 : 0) +
    (requests.some(({ failed }) => failed > 0) ? 100 : 0) +
    (spans.some(({ until, look }) => until === history.until && look !== "ready" && look !== "completed") ? 20 : 0) +
    marks.length +
    spans.length
  const plots = (history.plots ?? []).filter(({ alert }) => alert)
  const count = Math.max(0, rowsMax - traffic.length - 2 * stacks.length)
  const kept = history.lanes.toSorted((a, b) => weightOf(b) - weightOf(a)).slice(0, count)
  return { ...history, traffic, stacks, plots, lanes: history.lanes.filter((lane) => kept.includes(lane)) }
}
