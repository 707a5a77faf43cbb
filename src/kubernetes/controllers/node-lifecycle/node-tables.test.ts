import { expect, test } from "vitest"
import type { ApiObject } from "../../../core/api/meta.ts"
import { bodyOf, ControllerHarness } from "../../../dev/testing/controllers.ts"
import { casesOf, describeTable } from "../../../dev/testing/tables.ts"
import { observeHealth, type Node } from "./health.ts"
import { reconcileLabels } from "./labels.ts"
import { nodeLifecycle } from "./node-lifecycle.ts"
import { recount, zoneState, type ZoneCounts } from "./zones.ts"
import { noScheduleUpdate } from "./taints.ts"

interface TaintRow {
  readonly Node: Node
  readonly ExpectedTaints: readonly { readonly key: string }[]
}

interface LabelRow {
  readonly Node: Node
  readonly ExpectedLabels?: Readonly<Record<string, string>>
}

interface ZoneRow {
  readonly nodeList: readonly ApiObject[]
  readonly updatedNodeStatuses: readonly object[]
  readonly expectedInitialStates: Readonly<Record<string, string>>
  readonly expectedFollowingStates: Readonly<Record<string, string>>
}

/** Converts upstream's zone keys to this controller's. */
const withLocalZoneKeys = (states: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(states).map(([zone, state]) => [zone === "" ? ":" : zone.replace(":\u0000:", ":"), state]),
  )

function statesOf(nodes: readonly ApiObject[]): Readonly<Record<string, string>> {
  const { view } = new ControllerHarness(nodeLifecycle)
  const counts = nodes.reduce<ZoneCounts>(
    (zones, node) => recount(zones, undefined, observeHealth(node, undefined, view).counted),
    {},
  )
  return Object.fromEntries(Object.entries(counts).map(([zone, count]) => [zone, zoneState(count)]))
}

/**
 * The upstream tests that are ported, by the file that runs them. Those in `skippedTests` do not apply, because only
 * IPv4 /24 CIDRs are assigned here and the TTL follows from the Node count.
 */
const coveredTests = {
  here: [
    "TestTaintsNodeByCondition",
    "TestReconcileNodeLabels",
    "TestMonitorNodeHealth",
    "Test_isNodeExcludedFromDisruptionChecks",
  ],
  "taint-eviction.test.ts": [
    "TestCreatePod",
    "TestUpdatePod",
    "TestUpdateNode",
    "TestUpdateNodeWithMultiplePods",
    "TestEventualConsistency",
    "TestGetMinTolerationTime",
  ],
  "ttl.test.ts": ["TestDesiredTTL", "TestUpdateNodeIfNeeded"],
  "node-ipam.test.ts": ["TestIndexToCIDRBlock", "TestGetBitforCIDR"],
}
const skippedTests = ["TestCIDRSetv6", "TestOccupy", "TestPatchNode"]

describeTable("nodes-taints-eviction", (cases) => {
  test("every upstream test is either covered or listed as skipped", () => {
    expect(new Set(cases.map(({ test: name }) => name))).toEqual(
      new Set([...Object.values(coveredTests).flat(), ...skippedTests]),
    )
  })

  const rows = <T>(name: string) => casesOf(cases, name).map(({ id, value }) => [id, value as unknown as T] as const)

  test.each(rows<TaintRow>("TestTaintsNodeByCondition"))("%s", (_id, { Node: node, ExpectedTaints }) => {
    expect(noScheduleUpdate(node, undefined)).toEqual({ add: ExpectedTaints.map(({ key }) => key), remove: [] })
  })

  test.each(rows<LabelRow>("TestReconcileNodeLabels"))("%s", (_id, { Node: node, ExpectedLabels = {} }) => {
    const plan = reconcileLabels(node)
    const patch = plan && (bodyOf(plan) as { metadata: { labels: object } }).metadata.labels
    expect({ ...node.metadata.labels, ...patch }).toEqual(ExpectedLabels)
  })

  test.each(rows<ZoneRow>("TestMonitorNodeHealth"))("%s", (_id, row) => {
    expect(statesOf(row.nodeList)).toEqual(withLocalZoneKeys(row.expectedInitialStates))
    expect(statesOf(row.nodeList.map((node, i) => ({ ...node, status: row.updatedNodeStatuses[i] })))).toEqual(
      withLocalZoneKeys(row.expectedFollowingStates),
    )
  })

  test.each(rows<{ readonly input: ApiObject; readonly want: boolean }>("Test_isNodeExcludedFromDisruptionChecks"))(
    "%s",
    (_id, { input, want }) => {
      const { view } = new ControllerHarness(nodeLifecycle)
      expect(
        observeHealth({ ...input, metadata: { ...input.metadata, name: "node" } }, undefined, view).counted.as ===
          "nothing",
      ).toBe(want)
    },
  )
})
