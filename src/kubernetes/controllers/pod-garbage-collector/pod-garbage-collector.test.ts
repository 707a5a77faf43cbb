import { describe, expect, it, test } from "vitest"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { bodyOf, ControllerHarness } from "../../../dev/testing/controllers.ts"
import type { Plan } from "../runtime/contract.ts"
import { casesOf, describeTable, type Row } from "../../../dev/testing/tables.ts"
import { Workloads } from "../../../dev/testing/workloads.ts"
import { excess, podGarbageCollector } from "./pod-garbage-collector.ts"

const nodes = "/api/v1/nodes"
const node = (name: string, more: object = {}): object => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name },
  ...more,
})
const podOn = (nodeName?: string): object => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web" },
  spec: { ...(nodeName ? { nodeName } : {}), containers: [{ name: "web", image: "nginx" }] },
})

function worldWith(pod: object, more: object = {}): Workloads {
  const world = new Workloads({ hide: / events |nodes|csi/ })
  world.create(nodes, node("node-9", more))
  world.create("/api/v1/namespaces/default/pods", pod)
  return world
}

describe("the pod garbage collector", () => {
  it("deletes the Pods of a missing node after forty seconds", () => {
    const world = worldWith(podOn("node-9"))
    world.execute(`DELETE ${nodes}/node-9\nrun 40s`)
    expect(world.object("pods/default/web")).toBeDefined()
    expect(Workloads.plain(world.execute("run 20s"))).toMatchInlineSnapshot(`
      "pod-garbage-collector patch pods/status web: phase Failed, DisruptionTarget True(DeletionByPodGC)
      pod-garbage-collector delete pods web: going true
      pod-garbage-collector delete pods web"
    `)
  })

  it("keeps the Pods if the node comes back in time", () => {
    const world = worldWith(podOn("node-9"))
    world.execute(`DELETE ${nodes}/node-9\nrun 30s`)
    world.create(nodes, node("node-9"))
    world.execute("run 40s")
    expect(world.object("pods/default/web")).toBeDefined()
  })

  it("force-deletes a terminating Pod on an out-of-service node", () => {
    const world = worldWith(podOn("node-9"), {
      spec: { taints: [{ key: "node.kubernetes.io/out-of-service", effect: "NoExecute" }] },
    })
    world.execute("run 25s\nDELETE /api/v1/namespaces/default/pods/web\nrun 20s")
    expect(world.object("pods/default/web")).toBeUndefined()
  })

  it("force-deletes a terminating Pod that was never bound", () => {
    const harness = new ControllerHarness(podGarbageCollector)
    const pod = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "web", namespace: "default", deletionTimestamp: "2026-01-01T12:00:00Z" },
      spec: {},
      status: { phase: "Pending" },
    }
    expect(harness.wakes({ source: "pods", key: "default/web", object: pod, before: undefined })).toEqual([
      "default/web",
    ])
    harness.put("pods", pod)
    expect(harness.reconcile("default/web")).toMatchObject({ type: "wait", until: seconds(20) })
    harness.now = seconds(20)
    expect(harness.reconcile("default/web")).toMatchObject({
      type: "write",
      writes: [{ method: "PATCH" }],
      afterwards: { method: "DELETE", body: { gracePeriodSeconds: 0 } },
    })
  })

  it("ignores updates to a running Pod", () => {
    const harness = new ControllerHarness(podGarbageCollector)
    harness.put("nodes", node("node-1"))
    const pod = (phase: string): Pod => ({ ...podOn("node-1"), status: { phase } }) as Pod
    expect(
      harness.wakes({ source: "pods", key: "default/web", object: pod("Running"), before: pod("Pending") }),
    ).toEqual([])
  })
})

const given = <T>(value: Row, field: string): T => value[field] as unknown as T

describeTable("garbage-collection", (cases) => {
  test.each(casesOf(cases, "TestGCTerminated").map(({ id, value }) => [id, value as Row] as const))(
    "%s",
    (_id, value) => {
      const pods = given<readonly { name: string; phase: string; reason: string }[]>(value, "pods").map(
        ({ name, phase, reason }) => ({ metadata: { name }, status: { phase, reason } }) as Pod,
      )
      expect(
        excess(pods, given(value, "threshold"))
          .map(({ metadata }) => metadata.name)
          .toSorted(),
      ).toEqual(given<readonly string[] | undefined>(value, "deletedPodNames") ?? [])
    },
  )

  // Skip the rows that give the API client different Nodes than the informer. This controller reads only the cache.
  const rows = casesOf(cases, "TestGCOrphaned").filter(
    ({ value }) => !["addedClientNodes", "initialClientNodes"].some((field) => given(value as Row, field)),
  )
  test.each(rows.map(({ id, value }) => [id, value as Row] as const))("%s", (_id, value) => {
    const harness = new ControllerHarness(podGarbageCollector)
    for (const each of given<readonly object[] | undefined>(value, "initialInformerNodes") ?? [])
      harness.put("nodes", each)
    const pods = given<readonly Pod[]>(value, "pods")
    for (const pod of pods) harness.put("pods", pod)
    const keys = pods.flatMap((pod) =>
      harness.wakes({ source: "pods", key: `default/${pod.metadata.name}`, object: pod, before: undefined }),
    )
    const deleted: string[] = []
    const patched: string[] = []
    const reconcileAll = (): void => {
      for (const key of new Set([...keys, ...keys.flatMap((each) => harness.reconcile(each).wake ?? [])])) {
        const plan = harness.reconcile(key)
        if (plan.type !== "write") continue
        deleted.push(key.slice("default/".length))
        if (plan.afterwards) patched.push(key.slice("default/".length))
      }
    }
    harness.now = 0 as Micros
    reconcileAll()
    for (const each of given<readonly object[] | undefined>(value, "addedInformerNodes") ?? [])
      harness.put("nodes", each)
    const [, minutes = "0", rest = "0"] = /^(?:(\d+)m)?(\d+)s$/.exec(given(value, "delay")) ?? []
    harness.now = seconds(Number(minutes) * 60 + Number(rest))
    reconcileAll()
    expect([deleted, patched]).toEqual([
      given<readonly string[] | undefined>(value, "deletedPodNames") ?? [],
      given<readonly string[] | undefined>(value, "patchedPodNames") ?? [],
    ])
  })

  test.each(casesOf(cases, "TestGCTerminating").map(({ id, value }) => [id, value as Row] as const))(
    "%s",
    (_id, value) => {
      const harness = new ControllerHarness(podGarbageCollector)
      for (const { name, readyCondition, taints } of given<
        readonly { name: string; readyCondition: string; taints?: object[] }[]
      >(value, "nodes"))
        harness.put("nodes", {
          metadata: { name },
          spec: { taints },
          status: { conditions: [{ type: "Ready", status: readyCondition }] },
        })
      const pods = given<readonly { name: string; nodeName: string; phase: string }[]>(value, "pods")
      // Upstream's test makes the Pods whose names start with "b" terminating, which its table does not record.
      for (const { name, nodeName, phase } of pods)
        harness.put("pods", {
          metadata: {
            name,
            namespace: "default",
            ...(name.startsWith("b") ? { deletionTimestamp: "2026-01-01T12:00:00Z" } : {}),
          },
          spec: { nodeName },
          status: { phase },
        })
      harness.now = 0 as Micros
      const plans = pods.map(({ name }) => [name, harness.reconcile(`default/${name}`)] as const)
      const named = (matches: (plan: Plan & { type: "write" }) => boolean): readonly string[] =>
        plans.flatMap(([name, plan]) => (plan.type === "write" && matches(plan) ? [name] : []))
      expect([named(() => true), named(({ afterwards }) => afterwards !== undefined)]).toEqual([
        given(value, "deletedPodNames"),
        given(value, "patchedPodNames"),
      ])
    },
  )

  test.each(
    casesOf(cases, "TestGCInspectingPatchedPodBeforeDeletion").map(({ id, value }) => [id, value as Row] as const),
  )("%s", (_id, value) => {
    const harness = new ControllerHarness(podGarbageCollector)
    harness.put("pods", given(value, "pod"))
    harness.now = 0 as Micros
    harness.reconcile("node/deletedNode")
    harness.now = seconds(40)
    harness.reconcile("node/deletedNode")
    const { status } = bodyOf(harness.reconcile("default/testPod")) as Pod
    const desired = given<Pod>(value, "expectedPatchedPod").status
    const { lastTransitionTime: _time, ...condition } = status.conditions?.[0] ?? { type: "", status: "" }
    expect([status.phase, condition]).toEqual([desired.phase, desired.conditions?.at(-1)])
  })
})
