import { expect, test } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { controllerOf, keyOf } from "../../../core/api/meta.ts"
import type { BudgetStatus, DisruptionBudget } from "../../../core/api/rules/disruption-budgets.ts"
import { bodyOf, ControllerHarness } from "../../../dev/testing/controllers.ts"
import { minutes } from "../../../core/base/time.ts"
import { describeTable, type Case } from "../../../dev/testing/tables.ts"
import type { Source } from "../runtime/contract.ts"
import { disruptedPods } from "./disrupted-pods.ts"
import { disruption, healthyOf } from "./disruption.ts"
import { expectedOf } from "./expected.ts"

interface Call {
  readonly function: string
  readonly arguments: {
    readonly pdb: DisruptionBudget
    readonly pods?: readonly Pod[]
    readonly disruptedPods: NonNullable<BudgetStatus["disruptedPods"]>
  }
  readonly results: readonly [number, number, readonly string[] | null, string | null]
}

const callsOf = (cases: readonly Case[], name: string): readonly (readonly [string, Call])[] =>
  cases.map(({ id, value }) => [id, value as unknown as Call] as const).filter(([, call]) => call.function === name)

const owned: Readonly<Record<string, Source>> = {
  ReplicaSet: "replicaSets",
  ReplicationController: "replicationControllers",
  StatefulSet: "statefulSets",
}

/**
 * Sets up the Pods' controllers for a call recorded from upstream's tests. The recording omits their replica counts, so
 * the first controller gets the whole expected count. Returns undefined if a controller's kind is not in `owned`.
 */
function harnessFor({ arguments: { pods = [] }, results: [replicas] }: Call): ControllerHarness | undefined {
  const harness = new ControllerHarness(disruption)
  const owners = new Map(pods.flatMap((pod) => (controllerOf(pod) ? [[controllerOf(pod)?.uid, pod] as const] : [])))
  for (const [index, pod] of [...owners.values()].entries()) {
    const { kind = "", name = "", uid } = controllerOf(pod) ?? {}
    const source = owned[kind]
    if (!source) return undefined
    harness.put(source, {
      kind,
      metadata: { name, uid, namespace: pod.metadata.namespace },
      spec: { replicas: index === 0 ? replicas : 0 },
    })
  }
  return harness
}

describeTable("disruption-calls", (cases) => {
  const counted = callsOf(cases, "getExpectedPodCount").flatMap(([id, call]) => {
    const harness = harnessFor(call)
    return harness ? [[id, call, harness] as const] : []
  })
  test.each(counted)("%s", (_id, { arguments: { pdb, pods = [] }, results: [count, healthy, unmanaged] }, harness) => {
    expect(expectedOf(pdb, pods, harness.view)).toEqual({
      ok: true,
      value: { count, healthy, unmanaged: unmanaged?.length ?? 0 },
    })
  })

  test.each(callsOf(cases, "countHealthyPods"))(
    "%s",
    (_id, { arguments: { pods = [], disruptedPods }, results: [healthy] }) =>
      expect(healthyOf(pods, disruptedPods)).toBe(healthy),
  )
})

describeTable("disruption", (cases) => {
  const stale = cases
    .filter(({ test: of }) => of === "TestStalePodDisruption")
    .map(
      ({ id, value }) =>
        [id, value as unknown as { readonly pod: Pod; readonly wantConditions?: readonly object[] }] as const,
    )
  test.each(stale)("%s", (_id, { pod, wantConditions = [] }) => {
    const harness = new ControllerHarness(disruptedPods)
    harness.put("pods", pod)
    // Advance the clock by a year, because upstream's test cases have timestamps in November and the harness starts in
    // January.
    harness.now = minutes(365 * 24 * 60)
    const { status } = (bodyOf(harness.reconcile(keyOf(pod))) ?? pod) as Pod
    expect(status?.conditions ?? []).toMatchObject(wantConditions)
  })
})
