import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import { isReady, isSidecar, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { podRequests } from "../../../core/api/rules/pod-requests.ts"
import { amountOf } from "../../../core/api/rules/resources.ts"
import { milliValue } from "../../../core/base/quantity.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import type { Samples } from "./samples.ts"
import type { Settings } from "./settings.ts"

// Computes the replicas that a metric proposes. Upstream: pkg/controller/podautoscaler/replica_calculator.go.

/** The fraction by which usage may differ from the target without causing a rescale. */
export interface Tolerance {
  readonly scaleDown: number
  readonly scaleUp: number
}

/** The replica count that one metric proposes. */
export interface Proposal {
  readonly replicas: number
  /** The usage in thousandths: the average per Pod, or the total if it comes from `byTotal`. */
  readonly usage: number
  /** The average usage as a percentage of the requests. */
  readonly utilization?: number
}

/** The state of the scale target against which a metric is evaluated. */
export interface Workload {
  readonly pods: readonly Pod[]
  /** `specReplicas` is the target's `spec.replicas`, and `present` is its `status.replicas`. */
  readonly specReplicas: number
  readonly present: number
  readonly tolerance: Tolerance
  readonly now: Instant
  readonly settings: Pick<Settings, "cpuInitialization" | "initialReadinessDelay">
}

const int32Max = 2_147_483_647
export const int64Max = 9_223_372_036_854_775_808

const isWithin = ({ scaleDown, scaleUp }: Tolerance, ratio: number): boolean =>
  1 - scaleDown <= ratio && ratio <= 1 + scaleUp
const atMost32 = (replicas: number): number => Math.min(int32Max, replicas)

/** Pods grouped by whether their metrics are usable. */
export interface Groups {
  readonly ready: number
  readonly unready: ReadonlySet<string>
  readonly missing: ReadonlySet<string>
  readonly ignored: ReadonlySet<string>
}

/**
 * Groups Pods as ready, unready (Pending or still warming up), missing a sample, or ignored (failed or being deleted).
 * Upstream: groupPods.
 */
export function groupsOf(
  workload: Pick<Workload, "pods" | "now" | "settings">,
  samples: Samples,
  resource: string,
): Groups {
  const { pods } = workload
  const [unready, missing, ignored] = [new Set<string>(), new Set<string>(), new Set<string>()]
  for (const pod of pods) {
    const {
      metadata: { name, deletionTimestamp },
      status: { phase },
    } = pod
    if (deletionTimestamp !== undefined || phase === "Failed") ignored.add(name)
    else if (phase === "Pending") unready.add(name)
    else if (!samples.has(name)) missing.add(name)
    else if (resource === "cpu" && isWarmingUp(pod, samples, workload)) unready.add(name)
  }
  return { ready: pods.length - unready.size - missing.size - ignored.size, unready, missing, ignored }
}

/** Whether the Pod's CPU usage still reflects its startup rather than its load. */
function isWarmingUp(
  { metadata, status }: Pod,
  samples: Samples,
  { now, settings }: Pick<Workload, "now" | "settings">,
): boolean {
  const condition = status.conditions?.find(({ type }) => type === "Ready")
  const startedAt = parseInstant(status.startTime ?? "")
  if (!condition || startedAt === undefined) return true
  const changedAt = parseInstant(condition.lastTransitionTime ?? "") ?? 0
  const sample = samples.get(metadata.name)
  if (startedAt + settings.cpuInitialization > now)
    return condition.status === "False" || (sample !== undefined && sample.at < changedAt + sample.windowMicros)
  return condition.status === "False" && startedAt + settings.initialReadinessDelay > changedAt
}

/**
 * How to evaluate a metric. `load` computes the ratio of usage to target from the Pods' values. `guess` is the value to
 * assume for a Pod without a sample when scaling down.
 */
interface Measure {
  readonly load: (
    values: ReadonlyMap<string, number>,
  ) => Result<{ readonly ratio: number } & Omit<Proposal, "replicas">>
  readonly guess: (pod: string) => number
}

/** Scales on usage as a percentage of requests, for one container or for all. Upstream: GetResourceReplicas. */
export function byUtilization(
  workload: Workload,
  samples: Samples,
  resource: string,
  container: string,
  percent: number,
): Result<Proposal> {
  const requests = requestsOf(workload.pods, container, resource)
  const requestOf = (name: string): number => (requests.ok ? (requests.value.get(name) ?? 0) : 0)
  return proposed(workload, samples, resource, {
    load: (values) => (requests.ok ? utilizationOf(values, requests.value, percent) : requests),
    guess: (name) => Math.trunc((requestOf(name) * Math.max(100, percent)) / 100),
  })
}

/**
 * The Pods' usage as a percentage of their requests, and its ratio to the target `percent`. Upstream:
 * GetResourceUtilizationRatio.
 */
export function utilizationOf(
  values: ReadonlyMap<string, number>,
  requests: ReadonlyMap<string, number>,
  percent: number,
): ReturnType<Measure["load"]> {
  const known = [...values].filter(([name]) => requests.has(name))
  const used = known.reduce((sum, [, value]) => sum + value, 0)
  const requested = known.reduce((sum, [name]) => sum + (requests.get(name) ?? 0), 0)
  if (requested === 0) return refusal("no metrics returned matched known pods")
  const utilization = Math.trunc((used * 100) / requested)
  return success({ ratio: utilization / percent, utilization, usage: Math.trunc(used / known.length) })
}

/** Scales on the average usage per Pod. Upstream: calcPlainMetricReplicas. */
export const byAverage = (workload: Workload, samples: Samples, resource: string, target: number): Result<Proposal> =>
  proposed(workload, samples, resource, { load: (values) => success(averageOf(values, target)), guess: () => target })

export function averageOf(
  values: ReadonlyMap<string, number>,
  target: number,
): { readonly ratio: number; readonly usage: number } {
  const usage = Math.trunc([...values.values()].reduce((sum, value) => sum + value, 0) / values.size)
  return { ratio: usage / target, usage }
}

function proposed(workload: Workload, samples: Samples, resource: string, { load, guess }: Measure): Result<Proposal> {
  const { pods, specReplicas, tolerance } = workload
  if (pods.length === 0) return refusal("no pods returned by selector while calculating replica count")
  const { ready, unready, missing, ignored } = groupsOf(workload, samples, resource)
  const values = new Map(
    [...samples].filter(([name]) => !ignored.has(name) && !unready.has(name)).map(([name, { value }]) => [name, value]),
  )
  if (values.size === 0) return refusal("did not receive metrics for targeted pods (pods might be unready)")
  const first = load(values)
  if (!first.ok) return first
  const { ratio, ...usageFields } = first.value
  const stay = success({ replicas: specReplicas, ...usageFields })
  const waits = unready.size > 0 && ratio > 1
  if (!waits && missing.size === 0)
    return isWithin(tolerance, ratio) ? stay : success({ replicas: Math.ceil(ratio * ready), ...usageFields })
  // Missing samples dampen the change: they count as zero when scaling up, and as the value from `guess` when scaling
  // down.
  if (ratio !== 1) for (const name of missing) values.set(name, ratio < 1 ? guess(name) : 0)
  if (waits) for (const name of unready) values.set(name, 0)
  const second = load(values)
  if (!second.ok) return second
  const adjustedRatio = second.value.ratio
  if (isWithin(tolerance, adjustedRatio) || (ratio < 1 && adjustedRatio > 1) || (ratio > 1 && adjustedRatio < 1))
    return stay
  const replicas = Math.ceil(adjustedRatio * values.size)
  return (adjustedRatio < 1 && replicas > specReplicas) || (adjustedRatio > 1 && replicas < specReplicas)
    ? stay
    : success({ replicas, ...usageFields })
}

/** Scales on a single value for the whole workload. Upstream: GetObjectMetricReplicas, GetExternalMetricReplicas. */
export function byTotal({ pods, specReplicas, tolerance }: Workload, usage: number, target: number): Result<Proposal> {
  const ratio = usage / target
  if (specReplicas === 0) return success({ replicas: Math.ceil(ratio), usage })
  if (isWithin(tolerance, ratio)) return success({ replicas: specReplicas, usage })
  if (pods.length === 0)
    return refusal("unable to calculate ready pods: no pods returned by selector while calculating replica count")
  const ready = pods.filter((pod) => pod.status.phase === "Running" && isReady(pod)).length
  return success({ replicas: atMost32(Math.ceil(ratio * ready)), usage })
}

/**
 * Scales on a single value divided by the number of Pods. Upstream: GetObjectPerPodMetricReplicas,
 * GetExternalPerPodMetricReplicas.
 */
export function byShare({ present, tolerance }: Workload, usage: number, target: number): Proposal {
  const replicas = isWithin(tolerance, usage / (target * present)) ? present : atMost32(Math.ceil(usage / target))
  return { replicas, usage: usage >= int64Max || present === 0 ? usage : Math.ceil(usage / present) }
}

/** Each Pod's request for a resource, in thousandths of its unit. Upstream: calculateRequests. */
export function requestsOf(
  pods: readonly Pod[],
  container: string,
  resource: string,
): Result<ReadonlyMap<string, number>> {
  const requests = new Map<string, number>()
  for (const pod of pods) {
    const request =
      container === "" && pod.spec.resources?.requests
        ? podLevelRequest(pod, resource)
        : ofContainers(pod, container, resource)
    if (!request.ok) return request
    requests.set(pod.metadata.name, request.value)
  }
  return success(requests)
}

function podLevelRequest(pod: Pod, resource: string): Result<number> {
  const amounts = podRequests(pod)
  const amount = Object.hasOwn(amounts, resource) ? amounts[resource] : undefined
  return amount === undefined
    ? refusal(`missing pod-level request for ${resource} in Pod ${pod.metadata.name}`)
    : success(resource === "cpu" ? amount : amount * 1_000)
}

function ofContainers({ metadata, spec }: Pod, containerName: string, resource: string): Result<number> {
  const containers = [...spec.containers, ...(spec.initContainers ?? []).filter(isSidecar)].filter(
    ({ name }) => containerName === "" || name === containerName,
  )
  if (containerName !== "" && containers.length === 0)
    return refusal(`container ${containerName} not found in Pod ${metadata.name}`)
  let sum = 0
  for (const { name, resources } of containers) {
    const amount = amountOf(resources?.requests ?? {}, resource)
    if (amount === undefined)
      return refusal(`missing request for ${resource} in container ${name} of Pod ${metadata.name}`)
    sum += milliValue(amount)
  }
  return success(sum)
}
