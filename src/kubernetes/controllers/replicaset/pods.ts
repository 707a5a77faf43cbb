import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import { isReady, isSidecar, type ContainerStatus, type Pod } from "../../../core/api/kinds/core/pod/types.ts"

type Condition = NonNullable<NonNullable<Pod["status"]>["conditions"]>[number]

const phaseOf = ({ status }: Pod): string => status?.phase ?? ""
const isEnded = (pod: Pod): boolean => phaseOf(pod) === "Succeeded" || phaseOf(pod) === "Failed"

/** Whether a Pod is neither terminated nor being deleted. */
export const isActive = (pod: Pod): boolean => !isEnded(pod) && pod.metadata?.deletionTimestamp === undefined
/** Whether a Pod is being deleted and has not terminated yet. */
export const isTerminating = (pod: Pod): boolean => !isEnded(pod) && pod.metadata?.deletionTimestamp !== undefined

const readyCondition = (pod: Pod): Condition | undefined => pod.status?.conditions?.find(({ type }) => type === "Ready")

const instantOf = (text: string | undefined): Instant | undefined => (text ? parseInstant(text) : undefined)

/** The time at which a ready Pod will have been ready for minReadySeconds. Undefined if it is not ready. */
export function availableAt(pod: Pod, minReadySeconds: number): Instant | undefined {
  const condition = readyCondition(pod)
  if (condition?.status !== "True") return undefined
  if (minReadySeconds === 0) return 0 as Instant
  const since = instantOf(condition.lastTransitionTime)
  return since === undefined ? undefined : ((since + minReadySeconds * 1_000_000) as Instant)
}

export function isAvailable(pod: Pod, minReadySeconds: number, now: Instant): boolean {
  const at = availableAt(pod, minReadySeconds)
  return at !== undefined && at <= now
}

/** When the next Pod becomes available; undefined if none is waiting out minReadySeconds. */
export function nextAvailability(pods: readonly Pod[], minReadySeconds: number, now: Instant): Instant | undefined {
  if (minReadySeconds === 0) return undefined
  const times = pods
    .map((pod) => availableAt(pod, minReadySeconds))
    .filter((at) => at !== undefined && at > now) as Instant[]
  return times.length > 0 ? (Math.min(...times) as Instant) : undefined
}

/** A Pod and the number of related Pods on its node. */
export interface Ranked {
  readonly pod: Pod
  readonly rank: number
}

/**
 * The scale-down order, first to be deleted first: unbound before bound, Pending before Running, not ready before
 * ready, lower pod-deletion-cost, more related Pods on the node, ready for a shorter time (by powers of two), more
 * restarts, and younger. Upstream: controller_utils' ActivePodsWithRanks.
 */
export function byDeletionOrder(now: Instant): (a: Ranked, b: Ranked) => number {
  return (a, b) => {
    const coarse = value(a.pod) - value(b.pod) || deletionCost(a.pod) - deletionCost(b.pod) || b.rank - a.rank
    if (coarse !== 0) return coarse
    const bothReady = isReady(a.pod) && isReady(b.pod)
    return (
      (bothReady ? byAge(a.pod, b.pod, readySince, now) : 0) ||
      byRestarts(a.pod, b.pod) ||
      byAge(a.pod, b.pod, createdAt, now)
    )
  }
}

const phases: Readonly<Record<string, number>> = { Pending: 0, Unknown: 1, Running: 2 }

/** How valuable a Pod is to keep. Being bound counts most, then its phase, then its readiness. */
const value = (pod: Pod): number =>
  (pod.spec?.nodeName ? 100 : 0) + (phases[phaseOf(pod)] ?? 0) * 10 + (isReady(pod) ? 1 : 0)

const readySince = (pod: Pod): Instant | undefined => instantOf(readyCondition(pod)?.lastTransitionTime)
const createdAt = ({ metadata }: Pod): Instant | undefined => instantOf(metadata.creationTimestamp)

function deletionCost({ metadata }: Pod): number {
  const text = metadata.annotations?.["controller.kubernetes.io/pod-deletion-cost"] ?? ""
  const valid = /^(0|-?[1-9]\d*)$/.test(text) && Math.abs(Number(text)) < 2 ** 31
  return valid ? Number(text) : 0
}

/**
 * Sorts unknown times first, then younger Pods. Ages within the same power of two sort by uid, so that the newest Pods
 * are not all deleted together.
 */
function byAge(a: Pod, b: Pod, timeOf: (pod: Pod) => Instant | undefined, now: Instant): number {
  const [x, y] = [timeOf(a), timeOf(b)]
  if (x === y) return 0
  if (x === undefined) return -1
  if (y === undefined) return 1
  return magnitude(now - x) - magnitude(now - y) || byText(a.metadata.uid ?? "", b.metadata.uid ?? "")
}

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** The base-2 logarithm of an age, rounded down. The age is converted to nanoseconds first, to match upstream. */
function magnitude(micros: number): number {
  let left = micros * 1_000
  if (left <= 0) return -1
  let power = 0
  for (; left >= 2; left /= 2) power++
  return power
}

function byRestarts(a: Pod, b: Pod): number {
  return restarts(b, false) - restarts(a, false) || restarts(b, true) - restarts(a, true)
}

/** The highest restart count among the Pod's regular containers, or among its sidecars. */
function restarts({ spec, status }: Pod, ofSidecars: boolean): number {
  const sidecars = (spec?.initContainers ?? []).filter(isSidecar).map(({ name }) => name)
  const counted: readonly ContainerStatus[] = ofSidecars
    ? (status?.initContainerStatuses ?? []).filter(({ name }) => sidecars.includes(name))
    : (status?.containerStatuses ?? [])
  return counted.reduce((most, { restartCount }) => Math.max(most, restartCount), 0)
}
