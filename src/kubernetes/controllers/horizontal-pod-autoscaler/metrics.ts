import type { IMetricSpec, IMetricStatus } from "kubernetes-models/autoscaling/v2"
import { goSelector } from "../../../core/api/go-selector.ts"
import type { PodMetrics } from "../../../core/api/kinds/metrics.ts"
import type { Json } from "../../../core/base/json.ts"
import { formatQuantity, milliQuantity, milliValue } from "../../../core/base/quantity.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { byAverage, byShare, byTotal, byUtilization, int64Max, type Workload, type Proposal } from "./replicas.ts"
import { customSamplesOf, samplesOf, type MetricValue } from "./samples.ts"

/** The result for one metric: its proposed replicas, its display name and its status entry. */
export interface MetricProposal {
  readonly replicas: number
  readonly name: string
  readonly status: IMetricStatus
}

/**
 * Why a metric cannot be used. `reason` and `why` are the reason and message of the Event and the condition. `within`
 * is `why` with a prefix, as quoted in the "invalid metrics" error that sums up all metrics.
 */
export interface MetricError {
  readonly reason: string
  readonly why: string
  readonly within: string
}

export type MetricResult =
  | { readonly ok: true; readonly value: MetricProposal }
  | { readonly ok: false; readonly error: MetricError }

type Target = NonNullable<IMetricSpec["resource"]>["target"]

/** Computes a metric's proposal from its API's response. Upstream: computeReplicasForMetric. */
export function evaluateMetric(
  metric: IMetricSpec,
  workload: Workload,
  namespace: string,
  response: Result<Json>,
): MetricResult {
  const { type, resource, containerResource, pods, object, external } = metric
  if (type === "Resource" && resource) return ofResource(workload, resource, "", response)
  if (type === "ContainerResource" && containerResource)
    return ofResource(workload, containerResource, containerResource.container, response)
  if (type === "Pods" && pods) return ofPods(workload, pods, response)
  if (type === "Object" && object) return ofObject(workload, object, namespace, response)
  if (type === "External" && external) return ofExternal(workload, external, namespace, response)
  const why = `unknown metric source type "${type}"`
  return { ok: false, error: { reason: "InvalidMetricSourceType", why, within: why } }
}

const itemsIn = (body: Json): readonly unknown[] =>
  (body as { readonly items?: readonly unknown[] } | null)?.items ?? []

/** The items of a response, or an error if there are none. */
export function itemsOf<T>(response: Result<Json>, api: "resource" | "custom" | "external"): Result<readonly T[]> {
  if (!response.ok) return refusal(`unable to fetch metrics from ${api} metrics API: ${response.error}`)
  const items = itemsIn(response.value) as readonly T[]
  return items.length === 0 ? refusal(`no metrics returned from ${api} metrics API`) : success(items)
}

const failed = (reason: string, why: string, prefix: string, between = ""): MetricResult => ({
  ok: false,
  error: { reason, why, within: `${prefix}: ${between}${why}` },
})
const succeeded = ({ replicas }: Proposal, name: string, status: IMetricStatus): MetricResult => ({
  ok: true,
  value: { replicas, name, status },
})
const amount = (thousandths: number): string => formatQuantity(milliQuantity(BigInt(thousandths)))

/** Formats an amount as metrics-server does, with binary suffixes for memory. Upstream: buildQuantity. */
export const resourceAmount = (resource: string, thousandths: number): string =>
  formatQuantity(milliQuantity(BigInt(thousandths), resource === "memory" ? "BinarySI" : "DecimalSI"))

function ofResource(
  workload: Workload,
  { name, target }: NonNullable<IMetricSpec["resource"]>,
  container: string,
  response: Result<Json>,
): MetricResult {
  const [reason, prefix] = container
    ? ["FailedGetContainerResourceMetric", `failed to get ${container} container metric value`]
    : ["FailedGetResourceMetric", `failed to get ${name} resource metric value`]
  const { averageValue, averageUtilization } = target ?? ({} as Partial<Target>)
  if (averageValue === undefined && averageUtilization === undefined)
    return failed(
      reason,
      "invalid resource metric source: neither an average utilization target nor an average value (usage) target was set",
      prefix,
    )
  const items = itemsOf<PodMetrics>(response, "resource")
  const samples = items.ok ? samplesOf(items.value, name, container) : undefined
  const proposal = !samples
    ? refusal(`unable to get metrics for resource ${name}: ${items.ok ? "" : items.error}`)
    : averageValue === undefined
      ? byUtilization(workload, samples, name, container, averageUtilization ?? 0)
      : byAverage(workload, samples, name, milliValue(averageValue))
  if (!proposal.ok)
    return failed(
      reason,
      `failed to get ${name} ${averageValue === undefined ? "utilization" : "usage"}: ${proposal.error}`,
      prefix,
    )
  const { usage, utilization } = proposal.value
  const current = {
    ...(utilization === undefined ? {} : { averageUtilization: utilization }),
    averageValue: resourceAmount(name, usage),
  }
  const displayName =
    averageValue === undefined
      ? `${name} ${container ? "container " : ""}resource utilization (percentage of request)`
      : `${name} resource`
  return succeeded(
    proposal.value,
    displayName,
    container
      ? { type: "ContainerResource", containerResource: { name, container, current } }
      : { type: "Resource", resource: { name, current } },
  )
}

function ofPods(
  workload: Workload,
  { metric, target }: NonNullable<IMetricSpec["pods"]>,
  response: Result<Json>,
): MetricResult {
  const items = itemsOf<MetricValue>(response, "custom")
  const proposal = items.ok
    ? byAverage(workload, customSamplesOf(items.value), "", milliValue(target.averageValue ?? 0))
    : refusal(`unable to get metric ${metric.name}: ${items.error}`)
  if (!proposal.ok) return failed("FailedGetPodsMetric", proposal.error, "failed to get pods metric value")
  return succeeded(proposal.value, `pods metric ${metric.name}`, {
    type: "Pods",
    pods: { metric, current: { averageValue: amount(proposal.value.usage) } },
  })
}

function ofObject(
  workload: Workload,
  { metric, target, describedObject }: NonNullable<IMetricSpec["object"]>,
  namespace: string,
  response: Result<Json>,
): MetricResult {
  const prefix = "failed to get object metric value"
  const { averageValue, value } = target
  const isShared = target.type === "AverageValue" && averageValue !== undefined
  if (!isShared && (target.type !== "Value" || value === undefined))
    return failed(
      "FailedGetObjectMetric",
      "invalid object metric source: neither a value target nor an average value target was set",
      prefix,
    )
  const usage = valueIn(response)
  // The odd placement of the namespace, name and slash in this message matches upstream.
  const proposal = !usage.ok
    ? refusal(
        `unable to get metric ${metric.name}: ${describedObject.kind} on ${namespace} ${describedObject.name}/${usage.error}`,
      )
    : isShared
      ? success(byShare(workload, usage.value, milliValue(averageValue)))
      : byTotal(workload, usage.value, milliValue(value ?? 0))
  if (!proposal.ok)
    return failed(
      "FailedGetObjectMetric",
      proposal.error,
      prefix,
      isShared ? `failed to get ${metric.name} object metric: ` : "",
    )
  const displayName = isShared
    ? `external metric ${metric.name}(${goSelector(metric.selector)})`
    : `${describedObject.kind} metric ${metric.name}`
  return succeeded(proposal.value, displayName, {
    type: "Object",
    object: { describedObject, metric, current: currentOf(isShared, proposal.value) },
  })
}

/** The single value of an object metric. */
export function valueIn(response: Result<Json>): Result<number> {
  if (!response.ok) return refusal(`unable to fetch metrics from custom metrics API: ${response.error}`)
  const [only, ...more] = itemsIn(response.value) as readonly MetricValue[]
  if (!only || more.length > 0)
    return refusal(
      `unable to fetch metrics from custom metrics API: the custom metrics API server returned ${only ? more.length + 1 : 0} results when we asked for exactly one`,
    )
  return success(milliValue(only.value))
}

function ofExternal(
  workload: Workload,
  { metric, target }: NonNullable<IMetricSpec["external"]>,
  namespace: string,
  response: Result<Json>,
): MetricResult {
  const prefix = `failed to get ${metric.name} external metric value`
  const { averageValue, value } = target
  const isShared = averageValue !== undefined
  if (!isShared && value === undefined)
    return failed(
      "FailedGetExternalMetric",
      "invalid external metric source: neither a value target nor an average value target was set",
      prefix,
    )
  const items = itemsOf<MetricValue>(response, "external")
  const usage = items.ok
    ? Math.min(
        int64Max,
        items.value.reduce((sum, each) => sum + milliValue(each.value), 0),
      )
    : 0
  const proposal = !items.ok
    ? refusal(
        `unable to get external metric ${namespace}/${metric.name}/${goSelector(metric.selector)}: ${items.error}`,
      )
    : isShared
      ? success(byShare(workload, usage, milliValue(averageValue)))
      : byTotal(workload, usage, milliValue(value ?? 0))
  if (!proposal.ok)
    return failed(
      "FailedGetExternalMetric",
      proposal.error,
      prefix,
      isShared ? `failed to get ${metric.name} external metric: ` : `failed to get external metric ${metric.name}: `,
    )
  return succeeded(proposal.value, `external metric ${metric.name}(${goSelector(metric.selector)})`, {
    type: "External",
    external: { metric, current: currentOf(isShared, proposal.value) },
  })
}

const currentOf = (
  isShared: boolean,
  { usage }: Proposal,
): { readonly averageValue?: string; readonly value?: string } =>
  isShared ? { averageValue: amount(usage) } : { value: amount(usage) }
