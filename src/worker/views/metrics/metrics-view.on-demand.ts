import { complete } from "../../../core/promql/complete.ts"
import type {
  IncidentAlert,
  IncidentRecord,
  MetricsContent,
  MetricsRequest,
  QueryCompletions,
  Release,
  TypedQuery,
} from "../../protocol/metrics.ts"
import { firingAlertNames, viewAlerts } from "./alerts.ts"
import { timeAxis } from "./axis.ts"
import type { Fact } from "../../protocol/diagram.ts"
import { podStrain } from "./pod-strain.ts"
import { viewQuery } from "./query.ts"
import type { IncidentRun, MetricsSource, ObservedCluster } from "./source.ts"
import { viewTargets } from "./targets.ts"
import { viewWorkloads } from "./workloads.ts"
import { releasesIn } from "./releases.ts"
import type { RunningPrometheus } from "../../../kubernetes/monitoring/contract.ts"
import { alertGraph } from "./alert-graph.ts"
import { incidentAlerts } from "./incident-alerts.ts"
import type { Micros } from "../../../core/base/time.ts"

const completionsMax = 50
const recordMinutesMax = 120

/** `lastWorkload` stays on screen if the request names none. */
export function viewTab(
  source: MetricsSource,
  { tab, workload, query, rangeMinutes, byPod = false }: MetricsRequest,
  lastWorkload: string,
): MetricsContent {
  switch (tab) {
    case "workloads":
      return viewWorkloads(source, timeAxis(source, rangeMinutes), [workload, lastWorkload], byPod)
    case "query":
      return viewQuery(source, timeAxis(source, rangeMinutes), query)
    case "targets":
      return viewTargets(source)
    case "alerts":
      return viewAlerts(source)
    default:
      return tab satisfies never
  }
}

export function viewCompletions(prometheus: RunningPrometheus, typed: TypedQuery): QueryCompletions {
  const { from, to, options } = complete(typed.text, typed.cursor, prometheus.storage)
  return { ...typed, from, to, options: options.slice(0, completionsMax) }
}

export function viewFiringAlerts(prometheus: RunningPrometheus): readonly string[] {
  return firingAlertNames(prometheus)
}

export function viewPodStrain(prometheus: RunningPrometheus): Readonly<Record<string, Fact>> {
  return podStrain(prometheus)
}

export function viewReleases(cluster: ObservedCluster): readonly Release[] {
  return releasesIn(cluster)
}

export function viewIncidentAlerts(source: MetricsSource, incident: IncidentRun): readonly IncidentAlert[] {
  return incidentAlerts(source, incident)
}

export function viewIncidentRecord(source: MetricsSource, incident: IncidentRun, endedAt: Micros): IncidentRecord {
  const alerts = incidentAlerts(source, incident).filter(({ firedAt }) => firedAt <= endedAt)
  const axis = timeAxis(source, recordMinutesMax)
  return { endedAt, alerts, axis, graph: alerts[0] && alertGraph(source, axis, alerts[0].name) }
}
