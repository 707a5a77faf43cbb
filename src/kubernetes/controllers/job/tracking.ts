import { formatTime, type Instant } from "../../../core/base/instant.ts"
import type { Job } from "../../../core/api/kinds/batch/job-types.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { isTerminating } from "../replicaset/pods.ts"
import { indexOf, textOf } from "./indexes.ts"
import { isFailed, isIndexed, isTracked } from "./pods.ts"
import { matchFailurePolicy } from "./policies.ts"
import { readyIn, type Condition, type PodChanges, type JobState } from "./sync.ts"

export type Status = NonNullable<Job["status"]>

/**
 * The three steps that count each finished Pod exactly once, even if a request fails. First the status `noted` is
 * written, with the Pods' UIDs in `uncountedTerminatedPods`. Then the Pods in `release` lose their finalizer. Then the
 * status `counted` is written, which moves them into the counters.
 */
export interface Tracked {
  readonly noted: Status
  readonly release: readonly Pod[]
  readonly counted: Status
}

/** The maximum number of uids in uncountedTerminatedPods. */
const uncountedMax = 500

/** The status with the Pod counts that these changes will produce. */
function withPodCounts(
  { job, pods, active, now }: JobState,
  { create, remove }: PodChanges,
  isFinishing: boolean,
): Status {
  const left = isFinishing ? [] : active.filter((pod) => !remove.includes(pod))
  const began = job.status?.startTime ?? (job.spec?.suspend ? undefined : formatTime(now))
  return {
    ...job.status,
    ...(began === undefined ? {} : { startTime: began }),
    active: left.length + create.length,
    terminating: pods.filter(isTerminating).length + active.length - left.length,
    ready: readyIn(left),
    uncountedTerminatedPods: job.status?.uncountedTerminatedPods ?? {},
  }
}

/**
 * Whether a Pod's finalizer can be removed: the Job is being deleted or is finishing, or the Pod has finished. A failed
 * Pod in `kept` is still needed, to pass its failure count to its replacement.
 */
function canRemoveFinalizer({ job, kept }: JobState, pod: Pod, isFinishing: boolean): boolean {
  if (job.metadata.deletionTimestamp !== undefined || isFinishing || pod.status?.phase === "Succeeded") return true
  return isFailed(pod, job) && kept.get(indexOf(pod) ?? -1) !== pod
}

/**
 * Plans the status writes and finalizer removals that count newly finished Pods. Upstream:
 * trackJobStatusAndRemoveFinalizers.
 */
export function track(state: JobState, changes: PodChanges, target: Condition | undefined): Tracked {
  const { job, pods, before, lost } = state
  const tracked = new Set(pods.filter(isTracked).map(({ metadata }) => metadata.uid ?? ""))
  const status = countedIn(
    withPodCounts(state, changes, target !== undefined),
    (uid) => !tracked.has(uid),
    isIndexed(job),
  )
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {}
  const uncounted = { succeeded: [...succeeded], failed: [...failed] }
  const done = new Set(before)
  const release: Pod[] = []
  for (const pod of pods) {
    const { uid = "" } = pod.metadata
    if (!isTracked(pod) || changes.remove.includes(pod) || !canRemoveFinalizer(state, pod, target !== undefined))
      continue
    if (uncounted.succeeded.length + uncounted.failed.length + done.size - before.size >= uncountedMax) break
    release.push(pod)
    const index = indexOf(pod)
    const counts = !isIndexed(job) || (index !== undefined && index < (job.spec?.completions ?? 0))
    if (!counts || uncounted.succeeded.includes(uid) || uncounted.failed.includes(uid)) continue
    if (pod.status?.phase === "Succeeded") {
      if (index !== undefined && isIndexed(job)) done.add(index)
      else uncounted.succeeded.push(uid)
    } else if (
      (isFailed(pod, job) || target?.type === "FailureTarget") &&
      matchFailurePolicy(job.spec?.podFailurePolicy, pod).counts
    )
      uncounted.failed.push(uid)
  }
  const indexes = isIndexed(job)
    ? {
        succeeded: done.size,
        completedIndexes: textOf(done),
        ...(job.spec?.backoffLimitPerIndex === undefined ? {} : { failedIndexes: textOf(lost) }),
      }
    : {}
  const noted = omitEmpty({
    ...status,
    ...indexes,
    uncountedTerminatedPods: uncounted,
    ...(target ? { conditions: withCondition(status, target) } : {}),
  })
  const gone = new Set(release.map(({ metadata }) => metadata.uid ?? ""))
  return { noted, release, counted: omitEmpty(countedIn(noted, (uid) => gone.has(uid), isIndexed(job))) }
}

/** Moves the uids of Pods without a finalizer into the counters. */
function countedIn(status: Status, isGone: (uid: string) => boolean, indexed: boolean): Status {
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {}
  return {
    ...status,
    ...(indexed ? {} : { succeeded: (status.succeeded ?? 0) + succeeded.filter(isGone).length }),
    failed: (status.failed ?? 0) + failed.filter(isGone).length,
    uncountedTerminatedPods: {
      succeeded: succeeded.filter((uid) => !isGone(uid)),
      failed: failed.filter((uid) => !isGone(uid)),
    },
  }
}

export const withCondition = ({ conditions = [] }: Status, condition: Condition): NonNullable<Status["conditions"]> =>
  conditions.some(({ type }) => type === condition.type)
    ? conditions.map((each) =>
        each.type === condition.type ? (each.status === condition.status ? each : condition) : each,
      )
    : [...conditions, condition]

/** The final status of a Job, once no Pod is uncounted or terminating; undefined until then. */
export function finalStatus(status: Status, target: Condition | undefined, now: Instant): Status | undefined {
  const { uncountedTerminatedPods: { succeeded = [], failed = [] } = {}, terminating = 0 } = status
  if (!target || succeeded.length + failed.length > 0 || terminating > 0) return undefined
  const type = target.type === "SuccessCriteriaMet" ? "Complete" : "Failed"
  const time = formatTime(now)
  return {
    ...status,
    conditions: withCondition(status, { ...target, type, lastProbeTime: time, lastTransitionTime: time }),
    ...(type === "Complete" ? { completionTime: time } : {}),
  }
}

/** Omits zero counts and empty lists, as the API does. */
function omitEmpty({
  active,
  succeeded,
  failed,
  completedIndexes,
  uncountedTerminatedPods: { succeeded: s = [], failed: f = [] } = {},
  ...others
}: Status): Status {
  return {
    ...others,
    ...(active ? { active } : {}),
    ...(succeeded ? { succeeded } : {}),
    ...(failed ? { failed } : {}),
    ...(completedIndexes ? { completedIndexes } : {}),
    uncountedTerminatedPods: { ...(s.length > 0 ? { succeeded: s } : {}), ...(f.length > 0 ? { failed: f } : {}) },
  }
}
