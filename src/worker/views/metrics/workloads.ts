import {
  alertEntryPrefix,
  usersEntry,
  type Graph,
  type Overview,
  type Signal,
  type TimeAxis,
  type WorkloadMetrics,
} from "../../protocol/metrics.ts"
import { alertGraph, alertingRules } from "./alert-graph.ts"
import { grapher, peakOf, sharedLegend } from "./graph.ts"
import { incidentAlerts } from "./incident-alerts.ts"
import { knownWorkloads, type Workload } from "./known-workloads.ts"
import { requestQueries, resourceQueries, userQueries } from "./queries.ts"
import type { MetricsSource } from "./source.ts"
import { healthOf, summaryReader } from "./workload-health.ts"

/**
 * The graphs of the first entry in `requested` that exists. Without one, they are those of an incident's alert, of
 * users, of the workload with most errors, or else of the busiest.
 */
export function viewWorkloads(
  source: MetricsSource,
  axis: TimeAxis,
  requested: readonly string[],
  byPod: boolean,
): WorkloadMetrics {
  const known = knownWorkloads(source).filter(
    ({ id, namespace }) => !source.hiddenNamespaces.includes(namespace) || id === requested[0],
  )
  const workloads = known.map(summaryReader(source, known))
  const ranked = workloads.toSorted(
    ({ rate: a = 0, errorRatio: ratioA }, { rate: b = 0, errorRatio: ratioB }) => b * ratioB - a * ratioA || b - a,
  )
  const alerts = source.incident ? incidentAlerts(source, source.incident) : []
  const pagedBy = alerts.find(({ entry }) => entry === usersEntry)?.name
  const preferred = [...requested, ...alerts.map(({ entry }) => entry)]
  const alertEntries = new Set(alertingRules(source.prometheus).map(({ name }) => alertEntryPrefix + name))
  const overviews = [
    ...(userQueries(source) ? [usersEntry] : []),
    ...[...alertEntries].filter((id) => preferred.includes(id)),
  ]
  const entries = [...overviews, ...ranked.map(({ id }) => id)]
  const chosen = preferred.find((id) => entries.includes(id)) ?? entries[0] ?? ""
  const shown = known.find(({ id }) => id === chosen)
  return {
    tab: "workloads",
    axis,
    workloads,
    overviews,
    overview: overviews.includes(chosen)
      ? { id: chosen, graphs: overviewGraphs(source, axis, chosen, pagedBy), workloads: healthOf(source, known) }
      : undefined,
    shown: shown && { id: chosen, graphs: graphsOf(source, axis, shown, byPod) },
  }
}

const requestUnits = [
  ["rate", "rate"],
  ["errors", "ratio"],
  ["latency", "seconds"],
] as const

/** `pagedBy` is an incident's alert about users. Its graph comes first, because the others have no threshold. */
function overviewGraphs(
  source: MetricsSource,
  axis: TimeAxis,
  id: string,
  pagedBy: string | undefined,
): Overview["graphs"] {
  const queries = id === usersEntry ? userQueries(source) : undefined
  const alert = id === usersEntry ? pagedBy : id.slice(alertEntryPrefix.length)
  const measure = alert === undefined ? undefined : alertGraph(source, axis, alert)
  const measured: Overview["graphs"] = measure ? [{ signal: "alert", graph: measure }] : []
  if (!queries) return measured
  const graphOf = grapher(source, axis, id)
  const graphs = requestUnits.map(([signal, unit]) => ({ signal, graph: graphOf(queries[signal], unit) }))
  if (graphs.every(({ graph }) => graph.series.length <= 1)) return [...measured, ...graphs]
  const withLegend = sharedLegend()
  const inLegend = (all: Overview["graphs"]): Overview["graphs"] =>
    all.map(({ signal, graph }) => ({ signal, graph: withLegend(graph) }))
  // The paths take the first colours, so that they keep them when an alert fires.
  const byPath = inLegend(graphs)
  return [...inLegend(measured), ...byPath]
}

function graphsOf(
  source: MetricsSource,
  axis: TimeAxis,
  workload: Workload,
  byPod: boolean,
): Readonly<Record<Signal, Graph>> {
  const graph = grapher(source, axis, workload.name)
  const withLegend = byPod ? sharedLegend() : (plain: Graph): Graph => plain
  const requests = requestQueries(source, workload, byPod)
  const { cpu, memory, limit } = resourceQueries(source, workload)
  return {
    rate: withLegend(graph(requests.rate, "rate")),
    errors: withLegend(graph(requests.errors, "ratio")),
    latency: withLegend(graph(requests.latency, "seconds")),
    cpu: withLimit(withLegend(graph(cpu, "cores")), graph(limit("cpu"), "cores")),
    memory: withLimit(withLegend(graph(memory, "bytes")), graph(limit("memory"), "bytes")),
  }
}

/** A limit far above the usage would flatten its lines, and is left out. */
const limitRatioMax = 8

function withLimit(usage: Graph, { series: [limit] }: Graph): Graph {
  const isNear = limit && usage.series.some((each) => peakOf(each) * limitRatioMax >= peakOf(limit))
  return isNear ? { ...usage, series: [...usage.series, { ...limit, name: "limit", isLimit: true }] } : usage
}
