import { expect, test } from "vitest"
import { equalJson, type Json } from "../../../core/base/json.ts"
import type { Instant } from "../../../core/base/instant.ts"
import type { DaemonSet } from "../../../core/api/kinds/apps/daemon-set.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { type Case, describeRows, describeTable, type RowCheckers, type Row } from "../../../dev/testing/tables.ts"
import { ignoresChange } from "./daemonset.ts"
import { affinityTo, eligibilityOf } from "./placement.ts"
import { stateOf, isUpdated, manage } from "./pods.ts"

const given = <T>(value: Row, field: string): T => value[field] as unknown as T
const same = (a: unknown, b: unknown): boolean => equalJson(a as Json, b as Json)

/**
 * A function per upstream Go test, which checks one row of that test's table. It returns undefined for rows that do not
 * apply here.
 */
const checks: RowCheckers = {
  TestShouldIgnoreNodeUpdate: (value) =>
    ignoresChange(given(value, "oldNode"), given(value, "newNode")) === given<boolean>(value, "expectedResult"),
  TestIsPodUpdated: (value) =>
    isUpdated(
      given(value, "pod"),
      given<string | undefined>(value, "hash") ?? "",
      given<number | undefined>(value, "templateGeneration")?.toString(),
    ) === given<boolean>(value, "isUpdated"),
  TestReplaceDaemonSetPodNodeNameNodeAffinity: (value) =>
    same(affinityTo(given(value, "hostname"), given(value, "affinity")), given(value, "expected")),
  TestNodeShouldRunDaemonPod: decides,
  TestDaemonKillFailedPods: checksFailedPods,
  TestGetNodesToDaemonPods: groups,
}

/** Checks a row of TestNodeShouldRunDaemonPod, using the same Node as upstream's fixture. */
function decides(value: Row): boolean {
  const taints = given<boolean>(value, "nodeUnschedulable")
    ? [{ key: "node.kubernetes.io/unschedulable", effect: "NoSchedule" }]
    : []
  const own = given<object[] | undefined>(value, "nodeTaints") ?? []
  const node = {
    metadata: { name: "test-node", labels: { name: "simple-daemon", type: "production" } },
    spec: { taints: [...own, ...taints] },
  } as unknown as Node
  const { shouldRun, mayStay } = eligibilityOf(node, given(value, "ds"))
  return shouldRun === given<boolean>(value, "shouldRun") && mayStay === given<boolean>(value, "shouldContinueRunning")
}

const podOf = (name: string, phase: string): Pod =>
  ({ metadata: { name }, spec: { nodeName: "node-0" }, status: { phase } }) as Pod

function checksFailedPods(value: Row): boolean {
  const list = (count: number, phase: string): readonly Pod[] =>
    Array.from({ length: count }, (_, i) => podOf(`${phase}-${i}`, phase))
  const pods = [...list(given(value, "numFailedPods"), "Failed"), ...list(given(value, "numNormalPods"), "Running")]
  const node = { metadata: { name: "node-0" } } as Node
  const set = {
    metadata: { name: "foo" },
    spec: { template: { spec: { containers: [] } }, updateStrategy: { type: "OnDelete" } },
  } as unknown as DaemonSet
  const { create, remove } = manage(stateOf(set, "", [node], pods, 0 as Instant), () => undefined)
  const failed = remove.filter(({ status }) => status.phase === "Failed").length
  return (
    create.length === given<number>(value, "expectedCreates") &&
    remove.length === given<number>(value, "expectedDeletes") &&
    failed === given<number>(value, "expectedEvents")
  )
}

/**
 * Checks a row of TestGetNodesToDaemonPods. The row encodes ownership in Pod names, so this only checks that grouping
 * the expected Pods by node loses none of them.
 */
function groups(value: Row): boolean | undefined {
  const desired = given<readonly Pod[] | undefined>(value, "wantedPods")
  if (!desired || given<boolean>(value, "includeDeletedTerminal")) return undefined
  const { byNode } = stateOf({ metadata: { name: "foo" } } as DaemonSet, "", [], desired, 0 as Instant)
  return [...byNode.values()].flat().length === desired.length
}

/** Checks a call recorded from upstream's tests against its recorded results. */
function matchesRecordedCall({ value }: Case): boolean {
  const { arguments: args, results } = value as unknown as {
    arguments: { node: Node; ds: DaemonSet }
    results: readonly boolean[]
  }
  const { shouldRun, mayStay } = eligibilityOf(args.node, args.ds)
  return same([shouldRun, mayStay], results)
}

/**
 * An upstream test that does not apply, because it only checks that unrelated Pods add nothing to upstream's work
 * queue.
 */
const skippedTests = ["TestDeleteNoDaemonPod"]

describeRows("daemonset", checks, skippedTests)

describeTable("daemonset-calls", (cases) => {
  test.each(cases.map((item) => [item.id, matchesRecordedCall(item)] as const))("%s", (_id, verdict) =>
    expect(verdict).toBe(true),
  )
})
