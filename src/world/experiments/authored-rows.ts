// Draws the entries of an experiment's `rows` or `plots`.
import type { CpuSpan } from "../../core/sim/types.ts"
import { quotaPeriod } from "../../machine/containers/resources/quota.ts"
import type { Look } from "../cluster/pod-look.ts"
import type { BinItem, BinsRow, FigureRow, FigureSpan, LanesRow, PlotLine, PlotRow } from "../figures/contract.ts"
import { plotLine } from "../figures/draw-history.ts"
import type { TimeFrame } from "../figures/frame.ts"
import { figureSpans, groupName, isBarePod, lanesRow } from "../figures/lanes-row.ts"
import { requestsRow } from "../figures/requests-row.ts"
import type { ClusterHistory, HistoryPlot, Lane } from "../history/contract.ts"
import { isEventful } from "../history/fold.ts"
import { toSeconds } from "../history/intervals.ts"
import type { Measure, PlannedRow } from "../scenarios/script/experiment-plan.ts"
import type { RowSpec } from "../scenarios/script/figure.ts"
import type { BinResource, NodeBins } from "./node-bins.ts"

/** What a finished run offers to its rows. */
export interface RowSources {
  /** It is not folded. */
  readonly history: ClusterHistory
  readonly series: ReadonlyMap<Measure, HistoryPlot | Lane>
  readonly cpuSpans: ReadonlyMap<string, readonly CpuSpan[]>
  readonly bins: (resource: BinResource) => NodeBins
}

const looks = { green: "ready", amber: "notReady", red: "failed", blue: "starting", grey: "terminating" } as const

export const authoredRow = (row: PlannedRow, sources: RowSources, frame: TimeFrame): FigureRow => ({
  ...contentOf(row, sources, frame),
  key: row.path,
  label: row.spec.label,
})

function contentOf(row: PlannedRow, sources: RowSources, frame: TimeFrame): FigureRow {
  const { path: key, spec } = row
  const { history } = sources
  const { requests: name, bins } = spec
  if (name !== undefined)
    return requestsRow(history.traffic.find((each) => each.name === name) ?? { name, counts: [] }, frame)
  if (bins) return { type: "bins", key, unit: bins === "cpu" ? "CPUs" : "Mi", ...binsOf(sources.bins(bins)) }
  if (spec.pods !== undefined) return lanesRow(key, "pods", podsOf(spec, history), frame)
  if (spec.throttling !== undefined) return throttlingRow(row, sources, frame)
  if (spec.node === undefined) return measuredRow(row, sources, frame)
  const lanes = history.lanes.filter((lane) => lane.type === "node" && lane.name === spec.node)
  return lanesRow(key, "node", lanes, frame)
}

function binsOf({ nodes, pending }: NodeBins): Pick<BinsRow, "nodes" | "pending"> {
  const itemOf = ({ workload, request }: BinItem): BinItem => ({ workload, request })
  return {
    nodes: nodes.map(({ name, capacity, pods }) => ({
      name,
      capacity,
      system: pods.reduce((sum, { isSystem, request }) => sum + (isSystem ? request : 0), 0),
      pods: pods.filter(({ isSystem }) => !isSystem).map(itemOf),
    })),
    pending: pending.map(itemOf),
  }
}

function podsOf({ throttling, pods: name = throttling, onNode, only }: RowSpec, history: ClusterHistory): Lane[] {
  return history.lanes
    .filter(
      (lane) => lane.type === "pod" && (lane.name === name || (!isBarePod(lane) && groupName(lane.group) === name)),
    )
    .filter(({ spans }) => onNode === undefined || spans.some(({ node }) => node === onNode))
    .filter((lane) => only === undefined || isEventful(lane, history))
}

function throttlingRow({ path, spec }: PlannedRow, { history, cpuSpans }: RowSources, frame: TimeFrame): LanesRow {
  const lanes = podsOf(spec, history).map(({ key }) => {
    const spans = (cpuSpans.get(key) ?? []).map((span): FigureSpan => ({
      ...span,
      look: span.state === "Running" ? "ready" : "notReady",
    }))
    return { spans: figureSpans(spans, frame) }
  })
  const period = toSeconds(quotaPeriod)
  const first = Math.floor(frame.window.from / period)
  const count = Math.ceil(frame.window.until / period) - first + 1
  const starts = Array.from({ length: count }, (_, i) => ({ at: (first + i) * period }))
  return { type: "lanes", key: path, of: "throttling", lanes, periods: frame.events(starts).map(({ at }) => at) }
}

function measuredRow(row: PlannedRow, { series }: RowSources, frame: TimeFrame): LanesRow | PlotRow {
  const { path: key, spec, lines, threshold } = row
  const first = lines[0] && series.get(lines[0])
  if (first && "spans" in first && lines.length === 1) {
    const isInterval = spec.while !== undefined
    const spans = first.spans
      .filter(({ state }) => (isInterval ? state === "true" : state !== ""))
      .map((span) => ({ ...span, look: isInterval ? "completed" : lookOf(span, spec) }))
    return { type: "lanes", key, of: isInterval ? "interval" : "value", lanes: [{ spans: figureSpans(spans, frame) }] }
  }
  const lineOf = (measure: Measure): PlotLine => {
    const plot = series.get(measure)
    return plot && "points" in plot ? plotLine(plot, frame) : { label: measure.label, points: [] }
  }
  const unit = lines[0]?.unit ?? ""
  return { type: "plot", key, unit, lines: lines.map(lineOf), ...(threshold && { threshold: lineOf(threshold) }) }
}

function lookOf({ state, look }: FigureSpan, { colors = {} }: RowSpec): Look {
  const color = Object.hasOwn(colors, state) ? colors[state] : undefined
  return color ? looks[color] : look
}
