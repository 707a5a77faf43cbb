import { micros, minutes, seconds } from "../../../core/base/time.ts"
import { copyState } from "../../../core/sim/host.ts"
import type { Monitoring, RunningPrometheus } from "../../../kubernetes/monitoring/contract.ts"
import { readerOfKernel } from "../../../world/cluster/cluster-reader.ts"
import type { DiagramData } from "../../protocol/diagram.ts"
import type { MetricsFacts, MetricsRequest } from "../../protocol/metrics.ts"
import {
  viewCompletions,
  viewFiringAlerts,
  viewIncidentAlerts,
  viewIncidentRecord,
  viewReleases,
  viewTab,
} from "./metrics-view.on-demand.ts"
import type { Graphed, IncidentRun, ObservedCluster } from "./source.ts"
import { incidentRunIn } from "./incident-run.ts"
import { recoveryTime } from "../../../world/scenarios/incident/contract.ts"
import { runnerStateIn } from "../../../world/scenarios/run-state.ts"

/** While time runs, the metrics are computed again only after both of these. */
const refreshInterval = seconds(2)
const refreshMillis = 400

type MetricsData = Pick<DiagramData, "metrics" | "firingAlerts" | "incidentAlerts" | "incidentRecord">

export interface Playback {
  readonly branch: number
  readonly isRunning: boolean
  readonly wallMillis: number
}

/** Computes the Metrics view and the firing alerts. It loads no code for a cluster without Prometheus. */
export class MetricsFeed {
  #computed: { readonly key: string; readonly now: number; readonly data: MetricsData } | undefined
  /** The time of the first frame after that computation, so that a slow query still leaves time to simulate. */
  #idleSinceMillis: number | undefined
  #furthest: (Graphed & { readonly branch: number }) | undefined
  #workload = ""

  /** `request` is undefined while another view is open. */
  take(
    cluster: ObservedCluster,
    request: MetricsRequest | undefined,
    { branch, isRunning, wallMillis }: Playback,
  ): MetricsData {
    const { now } = cluster.kernel
    const { openedAt, endedAt } = runnerStateIn(cluster.kernel)?.runState ?? {}
    const key = JSON.stringify([{ ...request, typed: undefined }, cluster.hiddenNamespaces, branch, openedAt, endedAt])
    const elapsed = Math.abs(now - (this.#computed?.now ?? 0))
    this.#idleSinceMillis ??= wallMillis
    const hasRested = wallMillis - this.#idleSinceMillis >= refreshMillis
    const isDue = isRunning ? elapsed >= refreshInterval && hasRested : elapsed > 0
    if (key !== this.#computed?.key || isDue) {
      this.#computed = { key, now, data: this.#compute(cluster, request, branch) }
      this.#idleSinceMillis = undefined
    }
    const { data } = this.#computed
    if (!request?.typed || data.metrics?.type !== "running") return data
    const prometheus = readerOfKernel(cluster.kernel).monitoring()
    const completions = prometheus.type === "running" ? viewCompletions(prometheus, request.typed) : undefined
    return { ...data, metrics: { ...data.metrics, completions } }
  }

  #compute(cluster: ObservedCluster, request: MetricsRequest | undefined, branch: number): MetricsData {
    const prometheus = readerOfKernel(cluster.kernel).monitoring()
    const incident = incidentRunIn(cluster.kernel)
    if (prometheus.type !== "running")
      return {
        firingAlerts: [],
        ...(incident && { incidentAlerts: null }),
        ...(request && { metrics: absence(prometheus) }),
      }
    const alerts = {
      firingAlerts: viewFiringAlerts(prometheus),
      ...(incident && incidentData(cluster, prometheus, incident)),
    }
    if (!request) return alerts
    const graphed = this.#graphed(cluster, prometheus, request, branch)
    const content = viewTab({ ...cluster, prometheus, graphed, incident }, request, this.#workload)
    const { shown, overview } = content.tab === "workloads" ? content : {}
    if (shown?.graphs.rate.series[0]?.values.some(Boolean)) this.#workload = shown.id
    if (overview) this.#workload = overview.id
    const targetsDown = prometheus.targets().filter(({ health }) => health === "down").length
    return { ...alerts, metrics: { type: "running", targetsDown, content, completions: undefined } }
  }

  /** The furthest that this branch has been drawn, unless the cluster's time would then be outside the graphs. */
  #graphed(
    cluster: ObservedCluster,
    { storage }: RunningPrometheus,
    { rangeMinutes }: MetricsRequest,
    branch: number,
  ): Graphed {
    const { now } = cluster.kernel
    const ahead = this.#furthest?.branch === branch && this.#furthest.until > now ? this.#furthest : undefined
    if (ahead && ahead.until - now <= minutes(rangeMinutes + 1)) return ahead
    const present = { until: now, storage, releases: viewReleases(cluster) }
    if (!ahead) this.#furthest = { ...present, storage: copyState(storage), branch }
    return present
  }
}

function incidentData(cluster: ObservedCluster, prometheus: RunningPrometheus, incident: IncidentRun): MetricsData {
  const { endedAt } = incident
  const releases = endedAt === undefined ? [] : viewReleases(cluster).filter(({ at }) => at <= endedAt)
  const until = micros(Math.min(cluster.kernel.now, (endedAt ?? Infinity) + recoveryTime))
  const graphed = { until, storage: prometheus.storage, releases }
  const source = { ...cluster, prometheus, incident, graphed }
  return endedAt === undefined
    ? { incidentAlerts: viewIncidentAlerts(source, incident) }
    : { incidentRecord: viewIncidentRecord(source, incident, endedAt) }
}

function absence(monitoring: Exclude<Monitoring, { type: "running" }>): MetricsFacts {
  if (monitoring.type !== "not running") return monitoring
  const { type, pod } = monitoring
  return { type, pod: pod && `pods/${pod.namespace}/${pod.name}` }
}
