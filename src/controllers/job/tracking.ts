import { formatTime, type Instant } from "../../base/instant.ts"
import type { Job } from "../../api/kinds/batch/job-types.ts"
import type { Pod } from "../../api/kinds/core/pod/types.ts"
import { isTerminating } from "../replicaset/pods.ts"
import { indexOf, textOf } from "./indexes.ts"
import { isFailed, isIndexed, isTracked } from "./pods.ts"
import { verdictOn } from "./policies.ts"
import { readyIn, type Condition, type Moves, type Scene } from "./sync.ts"

export type Status = NonNullable<Job["status"]>

/**
 * The steps that count each finished Pod exactly once, even if a request fails: write its uid to the status, remove its
 * finalizer, then move it into the counters.
 */
export interface Tracked {
  readonly noted: Status
  readonly release: readonly Pod[]
  readonly counted: Status
}

/** The maximum number of uids in uncountedTerminatedPods. */
const uncountedMax = 500

/** The status with the Pod counts that these changes will produce. */
function present({ job, pods, active, now }: Scene, { create, remove }: Moves, isOver: boolean): Status {
  const left = isOver ? [] : active.filter((pod) => !remove.includes(pod))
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
 * Whether a finished Pod's finalizer can be removed. A failed Pod may still be needed to pass its failure count to its
 * replacement.
 */
function canGo({ job, kept }: Scene, pod: Pod, isOver: boolean): boolean {
  if (job.metadata.deletionTimestamp !== undefined || isOver || pod.status?.phase === "Succeeded") return true
  return isFailed(pod, job) && kept.get(indexOf(pod) ?? -1) !== pod
}

/** Upstream: trackJobStatusAndRemoveFinalizers. */
export function track(scene: Scene, moves: Moves, target: Condition | undefined): Tracked {
  const { job, pods, before, lost } = scene
  const tracked = new Set(pods.filter(isTracked).map(({ metadata }) => metadata.uid ?? ""))
  const status = countedIn(present(scene, moves, target !== undefined), (uid) => !tracked.has(uid), isIndexed(job))
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {}
  const notes = { succeeded: [...succeeded], failed: [...failed] }
  const done = new Set(before)
  const release: Pod[] = []
  for (const pod of pods) {
    const { uid = "" } = pod.metadata
    if (!isTracked(pod) || moves.remove.includes(pod) || !canGo(scene, pod, target !== undefined)) continue
    if (notes.succeeded.length + notes.failed.length + done.size - before.size >= uncountedMax) break
    release.push(pod)
    const index = indexOf(pod)
    const counts = !isIndexed(job) || (index !== undefined && index < (job.spec?.completions ?? 0))
    if (!counts || notes.succeeded.includes(uid) || notes.failed.includes(uid)) continue
    if (pod.status?.phase === "Succeeded") {
      if (index !== undefined && isIndexed(job)) done.add(index)
      else notes.succeeded.push(uid)
    } else if (
      (isFailed(pod, job) || target?.type === "FailureTarget") &&
      verdictOn(job.spec?.podFailurePolicy, pod).counts
    )
      notes.failed.push(uid)
  }
  const indexes = isIndexed(job)
    ? {
        succeeded: done.size,
        completedIndexes: textOf(done),
        ...(job.spec?.backoffLimitPerIndex === undefined ? {} : { failedIndexes: textOf(lost) }),
      }
    : {}
  const noted = tidy({
    ...status,
    ...indexes,
    uncountedTerminatedPods: notes,
    ...(target ? { conditions: withCondition(status, target) } : {}),
  })
  const gone = new Set(release.map(({ metadata }) => metadata.uid ?? ""))
  return { noted, release, counted: tidy(countedIn(noted, (uid) => gone.has(uid), isIndexed(job))) }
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
export function ended(status: Status, target: Condition | undefined, now: Instant): Status | undefined {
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
function tidy({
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
