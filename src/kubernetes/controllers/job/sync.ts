import { formatTime, parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { Job } from "../../../core/api/kinds/batch/job-types.ts"
import { isReady, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { byDeletionOrder, isActive, isTerminating, type Ranked } from "../replicaset/pods.ts"
import { failuresWith, waitAfter, waitAfterPod, type Failures } from "./backoff.ts"
import { indexesIn, indexOf, pendingIndexes, type Indexes } from "./indexes.ts"
import { endedAt, failsIndex, isFailed, isIndexed, isTracked, podsWithDelayedDeletion, waitsForEnd } from "./pods.ts"
import { matchSuccessPolicy, matchFailurePolicy } from "./policies.ts"

export type Condition = NonNullable<NonNullable<Job["status"]>["conditions"]>[number]

/** The observed state of a Job at the start of a sync. */
export interface JobState {
  readonly job: Job
  readonly pods: readonly Pod[]
  readonly active: readonly Pod[]
  readonly now: Instant
  /** The failure record, including newly finished Pods. */
  readonly failures: Failures
  /**
   * These four fields apply to an Indexed Job. `before` has the indexes that the status already lists as succeeded, and
   * `succeeded` adds the new ones. `lost` has the permanently failed indexes. `kept` has, by index, the failed Pods
   * that await a replacement.
   */
  readonly before: Indexes
  readonly succeeded: Indexes
  readonly lost: Indexes
  readonly kept: ReadonlyMap<number, Pod>
}

/**
 * `create` has an entry for each Pod to create: its completion index, or undefined if the Job is not Indexed. `remove`
 * has the Pods to delete, and `wait` the remaining back-off.
 */
export interface PodChanges {
  readonly create: readonly (number | undefined)[]
  readonly remove: readonly Pod[]
  readonly wait: Micros
}

/** The maximum number of Pods to create or delete in one sync. */
const burst = 500

const uncountedIn = ({ status }: Job): readonly string[] => [
  ...(status?.uncountedTerminatedPods?.succeeded ?? []),
  ...(status?.uncountedTerminatedPods?.failed ?? []),
]

/** Finished Pods that the status does not include yet. Upstream: getNewFinishedPods. */
function newlyEnded(job: Job, pods: readonly Pod[], test: (pod: Pod) => boolean): readonly Pod[] {
  const known = uncountedIn(job)
  const counts = (pod: Pod): boolean => !isIndexed(job) || (indexOf(pod) ?? Infinity) < (job.spec?.completions ?? 0)
  return pods.filter((pod) => isTracked(pod) && !known.includes(pod.metadata.uid ?? "") && counts(pod) && test(pod))
}

const hasSucceeded = ({ status }: Pod): boolean => status?.phase === "Succeeded"

/**
 * Computes a Job's state from its Pods. `known` is the failure record of earlier syncs, and `counted` has the UIDs of
 * the Pods that it already includes.
 */
export function jobStateOf(
  job: Job,
  pods: readonly Pod[],
  known: Failures,
  now: Instant,
  counted: readonly string[] = [],
): JobState {
  const newPods = pods.filter(({ metadata }) => !counted.includes(metadata.uid ?? ""))
  const failures = failuresWith(
    known,
    newlyEnded(job, newPods, hasSucceeded).map(endedAt),
    newlyEnded(job, newPods, (pod) => isFailed(pod, job)).map(endedAt),
  )
  const common = { job, pods, active: pods.filter(isActive), now, failures }
  const none: Indexes = new Set()
  if (!isIndexed(job)) return { ...common, before: none, succeeded: none, lost: none, kept: new Map() }
  const completions = job.spec?.completions ?? 0
  const ofPods = (test: (pod: Pod) => boolean): readonly number[] =>
    pods
      .filter((pod) => isTracked(pod) && test(pod))
      .flatMap((pod) => indexOf(pod) ?? [])
      .filter((index) => index < completions)
  const before = indexesIn(job.status?.completedIndexes, completions)
  const succeeded = new Set([...before, ...ofPods(hasSucceeded)])
  if (job.spec?.backoffLimitPerIndex === undefined) return { ...common, before, succeeded, lost: none, kept: new Map() }
  const lost = new Set([...indexesIn(job.status?.failedIndexes, completions), ...ofPods((pod) => failsIndex(job, pod))])
  return { ...common, before, succeeded, lost, kept: podsWithDelayedDeletion(job, pods, lost, succeeded) }
}

/** How many Pods, or indexes, have succeeded. */
export const successesOf = ({ job, pods, succeeded }: JobState): number =>
  isIndexed(job)
    ? succeeded.size
    : (job.status?.succeeded ?? 0) +
      (job.status?.uncountedTerminatedPods?.succeeded?.length ?? 0) +
      newlyEnded(job, pods, hasSucceeded).length

const conditionIn = ({ status }: Job, type: string): Condition | undefined =>
  status?.conditions?.find((each) => each.type === type && each.status === "True")

export const conditionOf = (type: string, reason: string, message: string, now: Instant): Condition => ({
  type,
  status: "True",
  lastProbeTime: formatTime(now),
  lastTransitionTime: formatTime(now),
  reason,
  message,
})

const noChanges: PodChanges = { create: [], remove: [], wait: 0 as Micros }

/**
 * Returns the Pod changes to make (`moves`). If the Job's outcome is decided, `target` is its SuccessCriteriaMet or
 * FailureTarget condition.
 */
export function outcomeOf(state: JobState): { readonly target: Condition | undefined; readonly moves: PodChanges } {
  const {
    job: { metadata, spec },
    active,
    now,
  } = state
  const target = targetOf(state)
  if (target || metadata.deletionTimestamp !== undefined) return { target, moves: noChanges }
  const changes = podChangesOf(state)
  const isOpen =
    active.length - changes.remove.length + changes.create.length > 0 || changes.wait > 0 || spec?.suspend === true
  const isDone = !isOpen && successesOf(state) >= (spec?.completions ?? 1)
  return {
    target: isDone
      ? conditionOf("SuccessCriteriaMet", "CompletionsReached", "Reached expected number of succeeded pods", now)
      : undefined,
    moves: changes,
  }
}

/**
 * The SuccessCriteriaMet or FailureTarget condition, if the Job is finishing. The final condition follows once all Pods
 * are counted and terminated. Upstream: syncJob.
 */
function targetOf(state: JobState): Condition | undefined {
  const { job, pods, now, succeeded, lost } = state
  const { spec, status } = job
  const known = conditionIn(job, "SuccessCriteriaMet") ?? conditionIn(job, "FailureTarget")
  if (known) return known
  const fails = (reason: string, message: string): Condition => conditionOf("FailureTarget", reason, message, now)
  const [policyMessage] = pods
    .filter((pod) => isFailed(pod, job))
    .flatMap((pod) => matchFailurePolicy(spec?.podFailurePolicy, pod).message ?? [])
  if (policyMessage !== undefined) return fails("PodFailurePolicy", policyMessage)
  const failed =
    (status?.failed ?? 0) +
    (status?.uncountedTerminatedPods?.failed?.length ?? 0) +
    newlyEnded(job, pods, (pod) => isFailed(pod, job) && matchFailurePolicy(spec?.podFailurePolicy, pod).counts).length
  if (failed > (spec?.backoffLimit ?? 6) || restartsTooOften(job, pods))
    return fails("BackoffLimitExceeded", "Job has reached the specified backoff limit")
  if (deadlineOf(job) <= now) return fails("DeadlineExceeded", "Job was active longer than specified deadline")
  if (!isIndexed(job)) return undefined
  if (spec?.maxFailedIndexes !== undefined && lost.size > spec.maxFailedIndexes)
    return fails("MaxFailedIndexesExceeded", "Job has exceeded the specified maximal number of failed indexes")
  if (lost.size > 0 && lost.size + succeeded.size >= (spec?.completions ?? 0))
    return fails("FailedIndexes", "Job has failed indexes")
  const message = matchSuccessPolicy(spec?.successPolicy, spec?.completions ?? 0, succeeded)
  return message === undefined ? undefined : conditionOf("SuccessCriteriaMet", "SuccessPolicy", message, now)
}

/** Whether container restarts have reached `backoffLimit`. They count only with `restartPolicy: OnFailure`. */
function restartsTooOften({ spec }: Job, pods: readonly Pod[]): boolean {
  if (spec?.template?.spec?.restartPolicy !== "OnFailure") return false
  const alive = pods.filter(({ status }) => status?.phase === "Running" || status?.phase === "Pending")
  const restarts = alive
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
    .reduce((sum, { restartCount }) => sum + restartCount, 0)
  return restarts >= Math.max(1, spec.backoffLimit ?? 6)
}

/** When activeDeadlineSeconds expires. Infinity if the Job has no deadline, has not started or is suspended. */
export function deadlineOf({ spec, status }: Job): number {
  const began = status?.startTime && !spec?.suspend ? parseInstant(status.startTime) : undefined
  return began === undefined || spec?.activeDeadlineSeconds === undefined
    ? Infinity
    : began + seconds(spec.activeDeadlineSeconds)
}

/** The Pods to create or delete for a running Job. Upstream: manageJob. */
function podChangesOf(state: JobState): PodChanges {
  const { job, pods, active, now, failures, succeeded, lost, kept } = state
  const { spec } = job
  const { parallelism = 1, completions } = spec ?? {}
  const done = successesOf(state)
  const desired = spec?.suspend
    ? 0
    : completions === undefined
      ? done > 0
        ? active.length
        : parallelism
      : Math.max(0, Math.min(parallelism, completions - done))
  const remove = surplusOf(job, active, active.length - desired, now).slice(0, burst)
  if (remove.length > 0) return { ...noChanges, remove }
  const terminating = waitsForEnd(job) ? pods.filter(isTerminating) : []
  const missing = Math.min(burst, desired - active.length - terminating.length)
  if (missing <= 0) return noChanges
  const perIndex = spec?.backoffLimitPerIndex !== undefined
  const wait = perIndex ? (0 as Micros) : waitAfter(failures, now)
  if (wait > 0) return { ...noChanges, wait }
  if (!isIndexed(job)) return { create: Array.from({ length: missing }, () => undefined), remove, wait }
  const taken = new Set([...active, ...terminating].flatMap((pod) => indexOf(pod) ?? []))
  const pending = pendingIndexes(missing, completions ?? 0, taken, succeeded, lost)
  const waits = pending.map((index) => waitAfterPod(kept.get(index), now))
  const create = pending.filter((_, i) => waits[i] === 0)
  return {
    create,
    remove,
    wait: create.length > 0 || waits.length === 0 ? (0 as Micros) : (Math.min(...waits) as Micros),
  }
}

/**
 * Picks `count` Pods to delete, in the ReplicaSet deletion order. Pods with an invalid or duplicate index come first,
 * and are included even beyond `count`.
 */
function surplusOf(job: Job, active: readonly Pod[], count: number, now: Instant): readonly Pod[] {
  const ranked = (pods: readonly Pod[]): readonly Pod[] =>
    pods
      .map((pod): Ranked => ({ pod, rank: 0 }))
      .toSorted(byDeletionOrder(now))
      .map(({ pod }) => pod)
  const redundant = isIndexed(job) ? redundantPods(ranked(active), job.spec?.completions ?? 0) : []
  const others = active.filter((pod) => !redundant.includes(pod))
  return [...redundant, ...ranked(others).slice(0, Math.max(0, count - redundant.length))]
}

/** Pods with an invalid or duplicate index. Of duplicates, the last in deletion order is kept. */
export function redundantPods(ranked: readonly Pod[], completions: number): readonly Pod[] {
  const best = new Map(
    ranked.flatMap((pod) => {
      const index = indexOf(pod)
      return index === undefined || index >= completions ? [] : [[index, pod] as const]
    }),
  )
  return ranked.filter((pod) => best.get(indexOf(pod) ?? -1) !== pod)
}

export const readyIn = (pods: readonly Pod[]): number => pods.filter(isReady).length
