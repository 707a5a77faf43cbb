import { expect, test } from "vitest"
import { equalJson, type Json } from "../../../core/base/json.ts"
import { parseDuration } from "../../../core/base/duration.ts"
import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { Job } from "../../../core/api/kinds/batch/job-types.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { describeTable, type Case, type Row } from "../../../dev/testing/tables.ts"
import { failuresWith, waitAfter } from "./backoff.ts"
import { indexesIn, indexOf, pendingIndexes, type Indexes } from "./indexes.ts"
import {
  endedAt,
  failsIndex,
  failuresAfter,
  failuresBefore,
  isTracked,
  podsWithDelayedDeletion,
  generateNameFor,
  trackingFinalizer,
} from "./pods.ts"
import { matchSuccessPolicy, matchFailurePolicy } from "./policies.ts"
import { redundantPods, outcomeOf, jobStateOf, type JobState } from "./sync.ts"
import { finalStatus, track } from "./tracking.ts"

const given = <T>(value: Row, field: string): T => value[field] as unknown as T
const same = (a: unknown, b: unknown): boolean => equalJson(a as Json, b as Json)
const at = (text: string | undefined): Instant => (text ? parseInstant(text) : undefined) ?? (0 as Instant)
const nowOf = ({ recordedAt }: Case): Instant => at((recordedAt as string | undefined) ?? "2026-11-20T19:37:00Z")
const numbers = (indexes: Indexes): readonly number[] => [...indexes].toSorted((a, b) => a - b)
const runs = (value: Row, field: string): Indexes =>
  new Set(
    (given<readonly { First: number; Last: number }[] | undefined>(value, field) ?? []).flatMap(({ First, Last }) =>
      Array.from({ length: Last - First + 1 }, (_, i) => First + i),
    ),
  )

/** A Pod with the given completion index and phase. */
const podOf = ({ Index, Phase }: { readonly Index: string; readonly Phase: string }, i = 0): Pod =>
  ({
    metadata: {
      name: `p-${i}`,
      uid: `p-${i}`,
      finalizers: [trackingFinalizer],
      annotations: { "batch.kubernetes.io/job-completion-index": Index },
    },
    spec: { containers: [] },
    status: { phase: Phase },
  }) as unknown as Pod
const withDefaults = (job: Job): Job =>
  ({
    ...job,
    spec: {
      completionMode: "Indexed",
      podReplacementPolicy: job.spec?.podFailurePolicy ? "Failed" : "TerminatingOrFailed",
      ...job.spec,
    },
  }) as Job
const jobOf = (completions: number, completedIndexes?: string): Job =>
  withDefaults({
    metadata: { name: "j" },
    spec: { completions, template: {} },
    status: { completedIndexes },
  } as unknown as Job)

function agrees(item: Case): boolean | undefined {
  const { value = {} as Row } = item
  switch (item.test) {
    case "TestGetFinishedTime":
      return endedAt(given(value, "pod")) === at(given(value, "wantFinishTime"))
    case "TestGetRemainingBackoffTime": {
      const { failuresAfterLastSuccess: count, lastFailureTime } = given<{
        failuresAfterLastSuccess: number
        lastFailureTime: string
      }>(value, "backoffRecord")
      return (
        waitAfter(
          { count, last: at(lastFailureTime) },
          at(given(value, "currentTime")),
          parseDuration(given(value, "defaultBackoff")),
          parseDuration(given(value, "maxBackoff")),
        ) === parseDuration(given(value, "wantDuration"))
      )
    }
    case "TestCalculateSucceededIndexes": {
      const { succeeded } = jobStateOf(
        jobOf(given(value, "completions"), given(value, "prevSucceeded")),
        (given<readonly never[] | undefined>(value, "pods") ?? []).map(podOf),
        { count: 0 },
        nowOf(item),
      )
      return same(numbers(succeeded), numbers(runs(value, "wantIntervals")))
    }
    case "TestIsIndexFailed":
      return failsIndex(given(value, "job"), given(value, "pod")) === given(value, "wantResult")
    case "TestCalculateFailedIndexes":
      return same(
        numbers(jobStateOf(withDefaults(given(value, "job")), given(value, "pods"), { count: 0 }, nowOf(item)).lost),
        numbers(runs(value, "wantFailedIndexes")),
      )
    case "TestGetPodsWithDelayedDeletionPerIndex": {
      const state = jobStateOf(withDefaults(given(value, "job")), given(value, "pods"), { count: 0 }, nowOf(item))
      return same(
        [...podsWithDelayedDeletion(state.job, state.pods, state.lost, state.succeeded).values()]
          .map(({ metadata }) => metadata.uid ?? "")
          .toSorted(),
        given(value, "wantPodsWithDelayedDeletionPerIndex"),
      )
    }
    case "TestGetNewIndexFailureCountValue": {
      const { counted, ignored } = failuresAfter(given(value, "job"), given(value, "pod"))
      return (
        counted === given(value, "wantNewIndexFailureCount") &&
        ignored === given(value, "wantNewIndexIgnoredFailureCount")
      )
    }
    case "TestFirstPendingIndexes": {
      const active = new Set(
        (given<readonly never[] | undefined>(value, "activePods") ?? [])
          .map(podOf)
          .flatMap((pod) => indexOf(pod) ?? []),
      )
      return same(
        pendingIndexes(
          given(value, "cnt"),
          given(value, "completions"),
          active,
          runs(value, "succeededIndexes"),
          runs(value, "failedIndexes"),
        ),
        given(value, "want") ?? [],
      )
    }
    case "TestAppendDuplicatedIndexPodsForRemoval":
      return (
        redundantPods(given<readonly never[]>(value, "pods").map(podOf), given(value, "completions")).length ===
        given<readonly unknown[]>(value, "wantRm").length
      )
    case "TestPodGenerateNameWithIndex":
      return generateNameFor(given(value, "jobname"), given(value, "index")) === given(value, "wantPodGenerateName")
    case "TestGetIndexFailureCount":
      return /^\d*$/.test(
        given<Pod>(value, "pod").metadata.annotations?.["batch.kubernetes.io/job-index-failure-count"] ?? "",
      )
        ? failuresBefore(given(value, "pod")) === given(value, "wantResult")
        : undefined
    case "TestMatchPodFailurePolicy": {
      // Skip rows about unknown actions, which the API server rejects, and about disabled features.
      if (/unknown action|disabled/.test(String(item.case))) return undefined
      const { counts, action, message } = matchFailurePolicy(
        given(value, "podFailurePolicy"),
        given(value, "failedPod"),
      )
      return (
        counts === given(value, "wantCountFailed") &&
        (action ?? "") === (given(value, "wantAction") ?? "") &&
        (message ?? "") === (given(value, "wantJobFailureMessage") ?? "")
      )
    }
    case "TestMatchSuccessPolicy":
      return (
        (matchSuccessPolicy(
          given(value, "successPolicy"),
          given(value, "completions"),
          runs(value, "succeededIndexes"),
        ) ?? "") === given(value, "wantMessage")
      )
    case "TestSyncJobWithJobPodFailurePolicy":
    case "TestSyncJobWithJobSuccessPolicy":
    case "TestSyncJobWithJobBackoffLimitPerIndex":
      // Skip rows that enable neither feature gate. They expect a Job to fail without waiting for its Pods to
      // terminate.
      return given(value, "enableJobManagedBy") || given(value, "enableJobPodReplacementPolicy")
        ? checksFinalStatus(value, item)
        : undefined
    default:
      return undefined
  }
}

/** Checks the last status that a full sync writes. */
function checksFinalStatus(value: Row, item: Case): boolean {
  const plain = given<Job>(value, "job")
  const job = withDefaults({ ...plain, spec: { completionMode: "NonIndexed", ...plain.spec } } as Job)
  const state: JobState = jobStateOf(
    job,
    (given<readonly Pod[]>(value, "pods") ?? []).map((pod, i) => ({
      ...pod,
      metadata: {
        namespace: "default",
        uid: `p-${i}`,
        finalizers: [trackingFinalizer],
        ...pod.metadata,
        name: `mypod-${i}`,
      },
    })),
    { count: 0 },
    nowOf(item),
  )
  const { target, moves: changes } = outcomeOf(state)
  const { counted } = track(state, changes, target)
  const { conditions = [], failed = 0, succeeded = 0, active = 0 } = finalStatus(counted, target, state.now) ?? counted
  const expected = given<{
    readonly conditions?: readonly { type: string; reason: string; message: string }[]
    failed?: number
    succeeded?: number
    active?: number
  }>(value, "wantStatus") ?? {
    conditions: given(value, "wantConditions"),
    failed: given(value, "wantStatusFailed"),
    succeeded: given(value, "wantStatusSucceeded"),
    active: given(value, "wantStatusActive"),
  }
  const summarize = (
    of: readonly { readonly type: string; readonly reason?: string; readonly message?: string }[],
  ): readonly unknown[] => of.map(({ type, reason, message }) => [type, reason, message])
  return same(
    [summarize(conditions), failed, succeeded, active],
    [summarize(expected.conditions ?? []), expected.failed ?? 0, expected.succeeded ?? 0, expected.active ?? 0],
  )
}

describeTable("job", (cases) => {
  const judged = cases.flatMap((item) => {
    const verdict = agrees(item)
    return verdict === undefined ? [] : [[`${item.id} ${item.case ?? ""}`, verdict] as const]
  })
  test.each(judged)("%s", (_id, verdict) => expect(verdict).toBe(true))
  test("covers most of the upstream test rows that need no cluster", () => expect(judged.length).toBeGreaterThan(70))
})

test("failures are counted since the last success", () => {
  const [early, success, late] = [1, 2, 3].map((seconds) => (seconds * 1e6) as Instant) as [Instant, Instant, Instant]
  expect(failuresWith({ count: 2, last: early }, [], [late])).toEqual({ count: 3, last: late })
  expect(failuresWith({ count: 2, last: early }, [success], [early])).toEqual({ count: 0 })
  expect(failuresWith({ count: 2, last: early }, [success], [early, late])).toEqual({ count: 1, last: late })
  expect(numbers(indexesIn("1,3-5,x,9", 9))).toEqual([1, 3, 4, 5])
  expect(isTracked({ metadata: { name: "" } } as Pod)).toBe(false)
})
