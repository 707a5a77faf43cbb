import { describe, expect, it, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { ControllerHarness } from "../../dev/testing/controllers.ts"
import { casesOf, describeTable } from "../../dev/testing/tables.ts"
import { Workloads } from "../../dev/testing/workloads.ts"
import { minTolerationSeconds, taintEviction } from "./taint-eviction.ts"

const taint = { key: "maintenance", effect: "NoExecute" }
const podOf = (name: string, tolerations: object[]): object => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name },
  spec: { containers: [{ name: "web", image: "nginx" }], tolerations },
})

/** A harness with one Pod on one node. */
function harnessOf(taints: object[], tolerations: object[]): ControllerHarness {
  const harness = new ControllerHarness(taintEviction)
  harness.put("nodes", { apiVersion: "v1", kind: "Node", metadata: { name: "node-1" }, spec: { taints } })
  harness.put("pods", {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "a", namespace: "default", uid: "1" },
    spec: { nodeName: "node-1", tolerations },
  })
  return harness
}

describe("a node with a NoExecute taint", () => {
  it("has Pods without a toleration evicted immediately, with an Event, a DisruptionTarget condition and a deletion", () => {
    const plan = harnessOf([taint], []).reconcile("default/a")
    expect(plan.type === "write" && [plan.writes[0]?.method, plan.afterwards?.method]).toEqual(["PATCH", "DELETE"])
    expect(plan.events?.map(({ draft }) => draft.message)).toEqual(["Marking for deletion Pod default/a"])
  })

  it("keeps tolerating Pods for their tolerationSeconds, or indefinitely without it", () => {
    expect(
      harnessOf(
        [taint],
        [{ key: "maintenance", operator: "Exists", effect: "NoExecute", tolerationSeconds: 300 }],
      ).reconcile("default/a"),
    ).toMatchObject({ type: "wait", until: 310_000_000 })
    expect(harnessOf([taint], [{ operator: "Exists" }]).reconcile("default/a").type).toBe("settled")
    expect(harnessOf([{ ...taint, effect: "NoSchedule" }], []).reconcile("default/a").type).toBe("settled")
  })

  it("cancels the eviction, with an Event, if the taint is removed in time", () => {
    const harness = harnessOf([taint], [{ operator: "Exists", tolerationSeconds: 60 }])
    harness.reconcile("default/a")
    harness.put("nodes", { apiVersion: "v1", kind: "Node", metadata: { name: "node-1" } })
    expect(harness.reconcile("default/a").events?.map(({ draft }) => draft.message)).toEqual([
      "Cancelling deletion of Pod default/a",
    ])
    expect(harness.reconcile("default/a").events).toBeUndefined()
  })

  it("has its Pods evicted in a running cluster @medium", () => {
    const world = new Workloads({ nodes: true, hide: /nodes|csi|events (?!Taint)/ })
    world.create("/api/v1/namespaces/default/pods", podOf("plain", []))
    world.create(
      "/api/v1/namespaces/default/pods",
      podOf("patient", [{ key: "maintenance", operator: "Exists", effect: "NoExecute", tolerationSeconds: 8 }]),
    )
    world.ready("node-1", ["plain", "patient"])
    const byController = (transcript: string): string[] =>
      Workloads.plain(transcript)
        .split("\n")
        .filter((line) => line.startsWith("node-controller"))
    expect(byController(world.patch("/api/v1/nodes/node-1", { spec: { taints: [taint] } }))).toMatchInlineSnapshot(`
      [
        "node-controller patch pods/status plain: DisruptionTarget True(DeletionByTaintManager)",
        "node-controller delete pods plain: going true",
        "node-controller create events TaintManagerEviction: Marking for deletion Pod default/plain",
      ]
    `)
    expect(byController(world.execute("run 8s"))).toMatchInlineSnapshot(`
      [
        "node-controller patch pods/status patient: DisruptionTarget True(DeletionByTaintManager)",
        "node-controller delete pods patient: going true",
        "node-controller create events TaintManagerEviction: Marking for deletion Pod default/patient",
      ]
    `)
  })
})

/** The row fields shared by upstream's tests of this controller: Nodes and Pods before and after a change. */
interface EvictionCase {
  readonly taintedNodes?: Readonly<Record<string, object[]>>
  readonly oldNode?: object
  readonly newNode?: object
  readonly pods?: readonly Pod[]
  readonly pod?: Pod
  readonly prevPod?: Pod
  readonly newPod?: Pod
  readonly expectDelete?: boolean
  readonly expectedDeleteTimes?: readonly { readonly names: readonly string[]; readonly timestamp: string }[]
}

const keyOf = ({ metadata }: Pod): string => `default/${metadata.name}`

/** When each Pod is deleted, in seconds after the change, by name. */
function deletions({
  taintedNodes = {},
  oldNode,
  newNode,
  pods = [],
  pod,
  prevPod,
  newPod,
}: EvictionCase): Readonly<Record<string, number>> {
  const harness = new ControllerHarness(taintEviction)
  for (const [name, taints] of Object.entries(taintedNodes))
    harness.put("nodes", { metadata: { name }, spec: { taints } })
  if (oldNode) harness.put("nodes", oldNode)
  const present = [...pods, ...(prevPod ? [prevPod] : [])]
  for (const each of present) harness.put("pods", each)
  for (const each of present) harness.reconcile(keyOf(each))
  const began = harness.now
  const changed = newPod ?? pod
  if (newNode) harness.put("nodes", newNode)
  if (changed) harness.put("pods", changed)
  const ofPod = changed ? harness.wakes({ source: "pods", key: keyOf(changed), object: changed, before: prevPod }) : []
  const ofNode = newNode
    ? harness.wakes({ source: "nodes", key: "node1", object: newNode as never, before: oldNode as never })
    : []
  const deleted: Record<string, number> = {}
  for (const key of new Set([...ofPod, ...ofNode, ...present.map(keyOf)])) {
    harness.now = began
    const plan = harness.reconcile(key)
    if (plan.type === "wait") harness.now = plan.until
    // If the plan is to wait ten seconds or less, reconcile again at that time. Upstream's tests wait no longer.
    const last = plan.type === "wait" && plan.until <= began + seconds(10) ? harness.reconcile(key) : plan
    if (last.type === "write" && last.afterwards?.method === "DELETE")
      deleted[key.slice("default/".length)] = (harness.now - began) / 1e6
  }
  return deleted
}

describeTable("nodes-taints-eviction", (cases) => {
  const rowsOf = (...names: string[]) =>
    names.flatMap((name) =>
      casesOf(cases, name).map(({ id, value }) => [id, value as unknown as EvictionCase] as const),
    )

  test.each(rowsOf("TestCreatePod", "TestUpdatePod", "TestUpdateNode", "TestEventualConsistency"))("%s", (_id, row) => {
    expect(Object.keys(deletions(row)).length > 0).toBe(row.expectDelete)
  })

  test.each(rowsOf("TestUpdateNodeWithMultiplePods"))("%s", (_id, row) => {
    expect(deletions(row)).toEqual(
      Object.fromEntries(
        (row.expectedDeleteTimes ?? []).flatMap(({ names, timestamp }) =>
          names.map((name) => [name, Number.parseInt(timestamp)]),
        ),
      ),
    )
  })

  test.each(casesOf(cases, "TestGetMinTolerationTime").map(({ id, value }) => [id, value as never] as const))(
    "%s",
    (_id, row: { tolerations?: never[]; expected: unknown }) => {
      expect(`${minTolerationSeconds(row.tolerations ?? [])}s`).toBe(row.expected)
    },
  )
})
