// Plans the rows in which the chart draws a history: one for each stream of requests, lane, stack and plot.
import { translateMessage as t } from "../../../messages/format.ts"
import { failureBursts } from "../../../messages/history-text.ts"
import type { ClusterHistory, HistoryPlot, PodStack, TrafficLane } from "../../../worker/protocol/history.ts"
import { figureText } from "../figure/text.ts"
import { roundRange } from "../run-chart/amounts.ts"
import { fitLabel, labelWidth, laneLabel } from "../run-chart/labels.ts"
import { rowMetrics, type RowPlan } from "../run-chart/row-plan.ts"
import { rowTitle } from "../run-chart/row-text.ts"
import type { ChartRow } from "../run-chart/rows.ts"
import type { TimeScale } from "../run-chart/scale.ts"
import { laneRow, machineRow } from "./lane-rows.ts"
import { requestTicks, retryTicks, settledCounts } from "./request-ticks.ts"

export const barHeight = 18
export const plotHeight = 66
/** A longer unit has no room on a plot's axis. */
const axisUnitMax = 3

/** By default, a row is as high as a bar, and its values are pixels. */
const plan = (sample: ChartRow, fields: Partial<RowPlan>): RowPlan => ({
  sample,
  range: { low: 0, high: barHeight },
  lanes: 1,
  delays: [],
  varies: false,
  ...fields,
})

/** An alert and the users' requests come first, so that they stay in place while lanes are added. */
export function historyRows(history: ClusterHistory, scale: TimeScale, isCompact: boolean): readonly RowPlan[] {
  const { traffic, stacks = [], plots = [] } = history
  const plotRows = plots.map((plot, i) => plotPlan(plot, `plot ${i}`, history))
  return [
    ...plotRows.filter((_, i) => plots[i]?.alert),
    ...traffic.flatMap((stream) => requestPlans(stream, history, scale, isCompact)),
    ...lanePlans(history, scale, isCompact),
    ...stacks.map((stack) => stackPlan(stack, scale, isCompact ? 40 : 96)),
    ...plotRows.filter((_, i) => !plots[i]?.alert),
  ]
}

function requestPlans(stream: TrafficLane, history: ClusterHistory, scale: TimeScale, isCompact: boolean): RowPlan[] {
  const { name, retries, waitingSince } = stream
  const isOnly = history.traffic.length === 1
  const counts = settledCounts(stream)
  const fields = (label: string): Partial<RowPlan> => ({
    beside: fitLabel(label, scale.left - 6),
    size: { body: barHeight, gap: isCompact ? 4 : 10 },
  })
  const requests: ChartRow = {
    type: "requests",
    key: `traffic ${name}`,
    label: isOnly ? t("history>requests") : figureText("history>requests", { name }),
    ...requestTicks(counts, scale, barHeight),
    bursts: failureBursts(counts),
    waiting: waitingSince === undefined ? undefined : { from: waitingSince, until: history.until },
  }
  const requestsPlan = plan(requests, fields(isOnly ? t("history>requests") : name))
  if (!retries || isCompact) return [requestsPlan]
  const label = t("history>retries")
  const retried = { ...retryTicks(retries, scale, barHeight), bursts: failureBursts(retries), isRetries: true }
  return [requestsPlan, plan({ type: "requests", key: `retries ${name}`, label, ...retried }, fields(label))]
}

function lanePlans(history: ClusterHistory, scale: TimeScale, isCompact: boolean): readonly RowPlan[] {
  const lanes = isCompact ? history.lanes.map((lane) => ({ ...lane, requests: [], delays: [] })) : history.lanes
  const hasRequests = lanes.some(({ requests }) => requests.length > 0)
  const labelled = new Set<string>()
  const body = barHeight + 2
  const plans: RowPlan[] = []
  for (const [i, lane] of lanes.entries()) {
    const beside = laneLabel(lane, scale.left - 6)
    const isOnlyMachine = lane.type === "node" && lane.spans.length === 0
    if (lane.type === "node" && lane.failures.length > 0 && (!isCompact || isOnlyMachine))
      plans.push(
        plan(machineRow(lane), { beside: isOnlyMachine ? beside : t("history>machine"), size: { body, gap: 0 } }),
      )
    if (isOnlyMachine) continue
    // The same setting usually delays every replica, so only its first interval gets a bracket.
    const delays = [...new Set(lane.delays.map(({ setting }) => setting))].filter((each) => !labelled.has(each))
    for (const setting of delays) labelled.add(setting)
    const gap = isCompact
      ? 0
      : (lane.type === "pod" && hasRequests ? 7 : 2) + (lanes[i + 1]?.group === lane.group ? 0 : 6)
    plans.push(plan(laneRow(lane, history, scale), { beside, delays, size: { body, gap, delay: 24 } }))
  }
  return plans
}

function stackPlan({ group, steps: counted }: PodStack, scale: TimeScale, height: number): RowPlan {
  const steps = counted.map(({ from, until, counts }) => ({
    from,
    until,
    total: counts.reduce((sum, { count }) => sum + count, 0),
    layers: counts.map(({ count, ...kind }) => ({ count, span: { from, until, ...kind } })),
  }))
  const name = group.split("/").at(-1) ?? ""
  const range = { low: 0, high: Math.max(1, ...steps.map(({ total }) => total)) }
  const row: ChartRow = { type: "lanes", key: `stack ${group}`, of: "pods", name, lanes: [], steps }
  // The label shares its room with the top of the vertical scale.
  const room = scale.left - 10 - labelWidth(String(range.high))
  const beside = labelWidth(rowTitle(row)) <= room ? rowTitle(row) : fitLabel(name, room)
  return plan(row, { lanes: 0, range, beside, size: { body: height - rowMetrics.gap } })
}

/** Plots with the same unit share their vertical scale. */
function plotPlan(plot: HistoryPlot, key: string, { plots = [], from, until }: ClusterHistory): RowPlan {
  const { unit, alert } = plot
  const label = unit.length > axisUnitMax ? `${plot.label} (${unit})` : plot.label
  const peers = plots.filter((each) => each === plot || (unit !== "" && each.unit === unit))
  const range = roundRange([
    alert?.threshold ?? 0,
    ...peers.flatMap(({ points }) => points.map(([, value]) => value ?? 0)),
  ])
  const threshold = alert?.threshold !== undefined && {
    threshold: { label: t("history>thresholdLine"), points: [[from, alert.threshold] as const] },
  }
  const row: ChartRow = { type: "plot", key, label, unit, until, lines: [{ ...plot, label }], ...threshold }
  return plan(row, { range, size: { body: plotHeight - rowMetrics.heading - rowMetrics.gap } })
}
