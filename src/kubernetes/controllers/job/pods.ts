import type { JsonObject } from "../../../core/base/json.ts"
import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { Job } from "../../../core/api/kinds/batch/job-types.ts"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { controllerRefTo } from "../ownership.ts"
import { indexAnnotation, indexOf, type Indexes } from "./indexes.ts"
import { matchFailurePolicy } from "./policies.ts"

export const kind = { apiVersion: "batch/v1", kind: "Job" }
/** Keeps a Job's Pod until the Job has counted it. */
export const trackingFinalizer = "batch.kubernetes.io/job-tracking"
const failuresAnnotation = "batch.kubernetes.io/job-index-failure-count"
const ignoredAnnotation = "batch.kubernetes.io/job-index-ignored-failure-count"

export const isIndexed = ({ spec }: Job): boolean => spec?.completionMode === "Indexed"
export const isTracked = ({ metadata }: Pod): boolean => metadata.finalizers?.includes(trackingFinalizer) === true
/** Whether a Pod is replaced only once it has terminated, rather than as soon as it is terminating. */
export const waitsForEnd = ({ spec }: Job): boolean => spec?.podReplacementPolicy === "Failed"

/**
 * Whether a Pod counts as failed. Its phase is Failed, or it is being deleted without having succeeded and may never
 * report a final phase. The second case does not count if `podReplacementPolicy` is Failed.
 */
export const isFailed = (pod: Pod, job: Job): boolean =>
  pod.status?.phase === "Failed" ||
  (!waitsForEnd(job) && pod.metadata.deletionTimestamp !== undefined && pod.status?.phase !== "Succeeded")

const instantOf = (text: string | undefined): Instant | undefined => (text ? parseInstant(text) : undefined)

/** The best available estimate of when a Pod finished. Upstream: getFinishedTime. */
export function endedAt({ metadata, status }: Pod): Instant {
  const all = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])]
  const times = all.map(({ state }) => instantOf(state?.terminated?.finishedAt))
  if (times.length > 0 && times.every((time) => time !== undefined)) return Math.max(...times) as Instant
  const unready = status?.conditions?.find(({ type, status: value }) => type === "Ready" && value === "False")
  const deleted = instantOf(metadata.deletionTimestamp)
  return (
    instantOf(unready?.lastTransitionTime) ??
    (deleted === undefined
      ? undefined
      : ((deleted - (metadata.deletionGracePeriodSeconds ?? 0) * 1_000_000) as Instant)) ??
    instantOf(metadata.creationTimestamp) ??
    (0 as Instant)
  )
}

const numberIn = (pod: Pod, name: string): number => Number(pod.metadata.annotations?.[name] ?? 0) || 0
/** How many earlier Pods with this Pod's completion index have failed. */
export const failuresBefore = (pod: Pod): number => numberIn(pod, failuresAnnotation)
/** Like {@link failuresBefore}, plus the failures that `podFailurePolicy` ignores. Those only lengthen the back-off. */
export const allFailuresBefore = (pod: Pod): number => failuresBefore(pod) + numberIn(pod, ignoredAnnotation)

/** The index failure counts for the Pod that replaces a failed one. */
export function failuresAfter(
  job: Job,
  failed: Pod | undefined,
): { readonly counted: number; readonly ignored: number } {
  if (!failed) return { counted: 0, ignored: 0 }
  const ignores = matchFailurePolicy(job.spec?.podFailurePolicy, failed).action === "Ignore"
  return {
    counted: failuresBefore(failed) + (ignores ? 0 : 1),
    ignored: numberIn(failed, ignoredAnnotation) + (ignores ? 1 : 0),
  }
}

/** Whether a failed Pod makes its index fail permanently, with backoffLimitPerIndex. */
export function failsIndex(job: Job, pod: Pod): boolean {
  if (!isFailed(pod, job)) return false
  const { action } = matchFailurePolicy(job.spec?.podFailurePolicy, pod)
  return (
    action === "FailIndex" ||
    (action !== "Ignore" && failuresBefore(pod) >= (job.spec?.backoffLimitPerIndex ?? Infinity))
  )
}

/**
 * By completion index, the failed Pods that must keep their finalizer until a replacement exists and has taken over
 * their failure count. Only the latest Pod of an unfinished index qualifies. Upstream:
 * getPodsWithDelayedDeletionPerIndex.
 */
export function podsWithDelayedDeletion(
  job: Job,
  pods: readonly Pod[],
  failed: Indexes,
  succeeded: Indexes,
): ReadonlyMap<number, Pod> {
  const kept = new Map<number, Pod>()
  const newest = new Map<number, Pod>()
  for (const pod of pods) {
    const index = indexOf(pod)
    if (index === undefined || index >= (job.spec?.completions ?? 0) || failed.has(index) || succeeded.has(index))
      continue
    const known = newest.get(index)
    if (
      !known ||
      allFailuresBefore(pod) > allFailuresBefore(known) ||
      (allFailuresBefore(pod) === allFailuresBefore(known) && endedAt(pod) > endedAt(known))
    )
      newest.set(index, pod)
  }
  for (const [index, pod] of newest) if (isTracked(pod) && isFailed(pod, job)) kept.set(index, pod)
  return kept
}

/** The generateName of an index's Pod, truncated to the maximum length. */
export function generateNameFor(job: string, index: number): string {
  const suffix = `-${index}-`
  return `${job.slice(0, generatedMax - suffix.length)}${suffix}`
}
const generatedMax = 58

/** A Pod from the template, with its index if the Job is Indexed. The API server generates its name. */
export function podFor(job: Job, index?: number, failed?: Pod): JsonObject {
  const {
    metadata: { name, namespace = "" },
    spec: jobSpec,
  } = job
  const { metadata: { labels, annotations, finalizers = [] } = {}, spec } = jobSpec?.template ?? {}
  const counts = failuresAfter(job, failed)
  const perIndex =
    jobSpec?.backoffLimitPerIndex === undefined
      ? {}
      : {
          [failuresAnnotation]: String(counts.counted),
          ...(counts.ignored > 0 ? { [ignoredAnnotation]: String(counts.ignored) } : {}),
        }
  const own = index === undefined ? {} : { [indexAnnotation]: String(index) }
  const env = {
    name: "JOB_COMPLETION_INDEX",
    valueFrom: { fieldRef: { fieldPath: `metadata.labels['${indexAnnotation}']` } },
  }
  const withIndexEnv = (containers: readonly Container[] | undefined): readonly Container[] | undefined =>
    containers?.map((each) =>
      index === undefined || each.env?.some((variable) => variable.name === env.name)
        ? each
        : { ...each, env: [...(each.env ?? []), env] },
    )
  const inits = withIndexEnv(spec?.initContainers)
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      generateName: index === undefined ? `${name}-` : generateNameFor(name, index),
      namespace,
      labels: { ...labels, ...own },
      annotations: { ...annotations, ...own, ...(index === undefined ? {} : perIndex) },
      finalizers: finalizers.includes(trackingFinalizer) ? finalizers : [...finalizers, trackingFinalizer],
      ownerReferences: [{ ...controllerRefTo(kind, job) }],
    },
    spec: {
      ...spec,
      containers: withIndexEnv(spec?.containers),
      ...(inits ? { initContainers: inits } : {}),
      ...(index === undefined ? {} : { hostname: spec?.hostname ?? `${name}-${index}` }),
    },
  } as unknown as JsonObject
}
