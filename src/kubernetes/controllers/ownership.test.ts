import { expect, test } from "vitest"
import type { ApiObject } from "../../core/api/meta.ts"
import { bodyOf, ControllerHarness } from "../../dev/testing/controllers.ts"
import { casesOf, describeTable } from "../../dev/testing/tables.ts"
import { replicaSet } from "./replicaset/replicaset.ts"

const setOf = (uid: string): object => ({
  apiVersion: "apps/v1",
  kind: "ReplicaSet",
  metadata: { name: "set", namespace: "ns", uid },
  spec: { replicas: 0, selector: { matchLabels: { app: "mine" } } },
})

/**
 * The upstream tests that are ported, by the file that runs them. Those in `skippedTests` cover other controllers or
 * the internal graph of upstream's garbage collector.
 */
const coveredTests = {
  here: ["TestGeneratePatchBytesForDelete"],
  "ttl-after-finished.test.ts": ["TestTimeLeft"],
  "namespace-objects.test.ts": ["TestServiceAccountCreation"],
  "namespace/namespace.test.ts": ["TestUpdateConditions", "TestProcessContentTotals"],
  "pod-garbage-collector/pod-garbage-collector.test.ts": [
    "TestGCOrphaned",
    "TestGCTerminated",
    "TestGCTerminating",
    "TestGCInspectingPatchedPodBeforeDeletion",
  ],
}
const skippedTests = { ofOthers: ["TestSyncClusterRole"], ofItsGraph: ["TestGetAlternateOwnerIdentity"] }

describeTable("garbage-collection", (cases) => {
  test("every upstream test is either covered or listed as skipped", () => {
    expect(new Set(cases.map(({ test: name }) => name))).toEqual(
      new Set([...Object.values(coveredTests).flat(), ...Object.values(skippedTests).flat()]),
    )
  })

  // Only rows with one owner are run, because the test releases a ReplicaSet's Pod, which has one controller and no
  // finalizers.
  const rows = casesOf(cases, "TestGeneratePatchBytesForDelete").map(
    ({ id, value }) =>
      [
        id,
        value as unknown as { dependentUID: string; ownerUID: string[]; finalizers: string[]; want: string },
      ] as const,
  )
  test.each(rows.filter(([, { ownerUID }]) => ownerUID.length === 1))(
    "%s",
    (_id, { dependentUID, ownerUID: [owner = ""], want }) => {
      const harness = new ControllerHarness(replicaSet)
      harness.put("replicaSets", setOf(owner))
      const reference = { apiVersion: "apps/v1", kind: "ReplicaSet", name: "set", uid: owner, controller: true }
      harness.put("pods", {
        metadata: { name: "lost", namespace: "ns", uid: dependentUID, ownerReferences: [reference] },
        spec: {},
        status: {},
      })
      expect(bodyOf(harness.reconcile("ns/set"))).toEqual(JSON.parse(want))
    },
  )
})

describeTable("replicaset", (cases) => {
  test.each(
    casesOf(cases, "TestPodControllerLookup").map(
      ({ id, value }) => [id, value as unknown as { inRSs: ApiObject[]; outRSName: string; pod: ApiObject }] as const,
    ),
  )("%s", (_id, { inRSs, outRSName, pod }) => {
    const harness = new ControllerHarness(replicaSet)
    for (const set of inRSs) harness.put("replicaSets", set)
    expect(harness.wakes({ source: "pods", key: "", object: pod, before: undefined })).toEqual(
      outRSName === "" ? [] : [expect.stringContaining(outRSName)],
    )
  })
})
