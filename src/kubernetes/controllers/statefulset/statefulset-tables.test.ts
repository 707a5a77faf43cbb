import { expect, test } from "vitest"
import { equalJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { Instant } from "../../../core/base/instant.ts"
import type { ControllerRevision } from "../../../core/api/kinds/apps/controller-revision.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { StatefulSet } from "../../../core/api/kinds/apps/stateful-set.ts"
import type { OwnerReference } from "../../../core/api/meta.ts"
import type { Claim } from "../../../core/api/rules/claims.ts"
import { type Case, describeRows, describeTable, type RowCheckers, type Row } from "../../../dev/testing/tables.ts"
import { newest, revisionsOf } from "../revisions.ts"
import { podFor } from "./members.ts"
import { isClaimStale, hasUnexpectedController, ownersFor } from "./retention.ts"
import { statusOf } from "./rollout.ts"

const given = <T>(value: Row, field: string): T => value[field] as unknown as T
const same = (a: unknown, b: unknown): boolean => equalJson(a as Json, b as Json)

const set = (name: string, uid: string, spec: object): StatefulSet =>
  ({ metadata: { name, uid, namespace: "default" }, spec }) as unknown as StatefulSet
const pod = (name: string, uid: string): Pod => ({ metadata: { name, uid } }) as Pod
const claim = (ownerReferences: readonly OwnerReference[] = []): Claim =>
  ({ metadata: { name: "c", ownerReferences } }) as unknown as Claim
const policy = (value: Row): object => ({
  whenScaled: given<string>(value, "scaleDownPolicy"),
  whenDeleted: given<string>(value, "setDeletePolicy"),
})

/** Checks that a claim gets the Pod and StatefulSet owner references that the row expects. */
function checksOwners(value: Row, ordinal: number): boolean {
  const owner = set("ss", "ss-456", { replicas: 2, persistentVolumeClaimRetentionPolicy: policy(value) })
  const otherController: OwnerReference = {
    apiVersion: "v1",
    kind: "Deployment",
    name: "other",
    uid: "other",
    controller: true,
  }
  const owners =
    ownersFor(
      claim(given<boolean>(value, "unexpectedController") ? [otherController] : []),
      owner,
      pod(`ss-${ordinal}`, "pod-123"),
    ) ?? []
  const has = (uid: string): boolean => owners.some((each) => each.uid === uid)
  return (
    has("pod-123") === given<boolean>(value, "needsPodRef") && has("ss-456") === given<boolean>(value, "needsSetRef")
  )
}

/**
 * A function per upstream Go test, which checks one row of that test's table. It returns undefined for rows that do not
 * apply here.
 */
const checks: RowCheckers = {
  TestIsClaimOwnerUpToDate: (value) => checksOwners(value, given<number | undefined>(value, "ordinal") ?? 0),
  TestUpdateClaimOwnerRefForSetAndPod: (value) => checksOwners(value, given<boolean>(value, "condemned") ? 8 : 1),
  TestClaimOwnerUpToDateEdgeCases(value) {
    const owner = set("stateful-set", "ss-456", {
      replicas: 1,
      persistentVolumeClaimRetentionPolicy: given<object>(value, "policy"),
    })
    return (
      (ownersFor(claim(given(value, "ownerRefs")), owner, pod("pod-1", "pod-123")) === undefined) ===
      given<boolean>(value, "shouldMatch")
    )
  },
  TestHasUnexpectedController: (value) =>
    hasUnexpectedController(
      claim(given(value, "refs")),
      set("set", "set-uid", { persistentVolumeClaimRetentionPolicy: { whenDeleted: "Delete", whenScaled: "Delete" } }),
      pod("pod", "pod-uid"),
    ) === given<boolean>(value, "shouldReportUnexpectedController"),
  TestPodClaimIsStale(value) {
    const owner = set("set", "set-uid", {
      persistentVolumeClaimRetentionPolicy: { whenDeleted: "Retain", whenScaled: "Delete" },
    })
    const former: OwnerReference = { apiVersion: "v1", kind: "Pod", name: "set-3", uid: "stale" }
    return (
      given<readonly string[]>(value, "claimStates").some((state) =>
        isClaimStale(claim(state === "stale" || state === "with-ref" ? [former] : []), owner, "set-3"),
      ) === given<boolean>(value, "expected")
    )
  },
  TestStatefulSetControl_getSetRevisions(value) {
    const [owner, existing] = [
      given<StatefulSet | undefined>(value, "set"),
      given<readonly ControllerRevision[] | undefined>(value, "existing") ?? [],
    ]
    if (!owner) return undefined
    const [update] = revisionsOf(owner, existing)
    const desired = given<ControllerRevision>(value, "expectedUpdate")
    const number = newest(existing.filter((each) => each !== update)) + 1
    return (
      (update ? existing.length : existing.length + 1) === given<number>(value, "expectedCount") &&
      (update === undefined || update.metadata.name === desired.metadata.name) &&
      Math.max(update?.revision ?? 0, number) === desired.revision
    )
  },
}

/**
 * Not applicable: tests of upstream's history client and owner reference helpers, of disabled feature gates, and of
 * metrics.
 */
const skippedTests = [
  "TestFindEqualRevisions",
  "TestGetStatefulSetMaxUnavailable",
  "TestHasOwnerRef",
  "TestMatchesRef",
  "TestNonController",
  "TestOwnerRefsChanged",
  "TestRealHistory_AdoptControllerRevision",
  "TestRealHistory_CreateControllerRevision",
  "TestRealHistory_DeleteControllerRevision",
  "TestRealHistory_ListControllerRevisions",
  "TestRealHistory_ReleaseControllerRevision",
  "TestRealHistory_UpdateControllerRevision",
  "TestSortControllerRevisions",
  "TestStatefulSetAvailability",
  "TestStatefulSetMetrics",
  "TestUpdateClaimControllerRef",
]

/** Checks a call recorded from upstream's tests against its recorded results. */
function matchesRecordedCall({ value, recordedAt }: Case): boolean {
  const {
    function: name,
    arguments: args,
    results,
  } = value as unknown as { function: string; arguments: JsonObject; results: readonly Json[] }
  if (name === "newStatefulSetPod") {
    const owner = args["set"] as StatefulSet
    return same(podFor(owner, Number(args["ordinal"]), owner.spec?.template as never), {
      apiVersion: "v1",
      kind: "Pod",
      ...(results[0] as JsonObject),
    })
  }
  const {
    pods = [],
    minReadySeconds,
    currentRevision,
    updateRevision,
  } = args as {
    pods?: readonly Pod[]
    minReadySeconds: number
    currentRevision: ControllerRevision
    updateRevision: ControllerRevision
  }
  const createdPods = pods.filter(({ status }) => status?.phase)
  const now = Date.parse((recordedAt as string | undefined) ?? "2026-11-20T19:37:00Z") * 1_000
  const status = statusOf({
    set: set("s", "s", { minReadySeconds, updateStrategy: { type: "OnDelete" } }),
    pods: createdPods,
    current: currentRevision,
    update: updateRevision,
    now: now as Instant,
  })
  const { replicas, readyReplicas = 0, availableReplicas, currentReplicas = 0, updatedReplicas = 0 } = status
  return same(
    { replicas, readyReplicas, availableReplicas, currentReplicas, updatedReplicas },
    {
      replicas: 0,
      readyReplicas: 0,
      availableReplicas: 0,
      currentReplicas: 0,
      updatedReplicas: 0,
      ...(results[0] as JsonObject),
    },
  )
}

describeRows("statefulset", checks, skippedTests)

describeTable("statefulset-calls", (cases) => {
  test.each(cases.map((item) => [item.id, matchesRecordedCall(item)] as const))("%s", (_id, verdict) =>
    expect(verdict).toBe(true),
  )
})
