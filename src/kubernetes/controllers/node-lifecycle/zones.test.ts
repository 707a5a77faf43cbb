import { describe, expect, it } from "vitest"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { bodyOf, ControllerHarness } from "../../../dev/testing/controllers.ts"
import { nodeLifecycle } from "./node-lifecycle.ts"
import { affectedZones, recount, zoneKey } from "./zones.ts"

const node = (name: string, zone: string, ready: boolean): object => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name, uid: name, resourceVersion: "1", labels: { "topology.kubernetes.io/zone": zone } },
  spec: { taints: ready ? [] : [{ key: "node.kubernetes.io/unreachable", effect: "NoSchedule" }] },
  status: {
    conditions: [{ type: "Ready", status: ready ? "True" : "Unknown", lastTransitionTime: "2026-01-01T12:00:00Z" }],
  },
})

/** A controller that has started with these nodes. */
function harnessOf(nodes: readonly (readonly [name: string, zone: string, ready: boolean])[]): ControllerHarness {
  const harness = new ControllerHarness(nodeLifecycle)
  for (const [name, zone, ready] of nodes) harness.put("nodes", node(name, zone, ready))
  harness.begin()
  return harness
}

const keyOf = (zone: string): string => zoneKey(`:${zone}`)

describe("NoExecute tainting per zone", () => {
  it("counts all zones before evaluating the first", () => {
    const harness = harnessOf([
      ["a", "one", false],
      ["b", "two", true],
    ])
    harness.reconcile("a")
    expect(JSON.stringify(bodyOf(harness.reconcile(keyOf("one"))))).toContain("NoExecute")
  })

  it("taints one node every 100 s in a large, partially disrupted zone, on 100 ms ticks", () => {
    const harness = harnessOf(
      Array.from({ length: 60 }, (_, i) => [`n${String(i).padStart(2, "0")}`, "one", i >= 40] as const),
    )
    for (let i = 0; i < 40; i++) harness.reconcile(`n${String(i).padStart(2, "0")}`)
    expect(bodyOf(harness.reconcile(keyOf("one")))).toBeDefined()
    expect(harness.reconcile(keyOf("one"))).toMatchObject({ type: "wait", until: seconds(110) })
    harness.now = (seconds(110) - 50) as Micros
    expect(harness.reconcile(keyOf("one"))).toMatchObject({ type: "wait", until: seconds(110) })
    harness.now = seconds(110)
    expect(bodyOf(harness.reconcile(keyOf("one")))).toBeDefined()
  })

  it("forgets a zone when its last node is deleted", () => {
    const harness = harnessOf([
      ["a", "one", false],
      ["b", "two", true],
    ])
    harness.reconcile("a")
    harness.reconcile(keyOf("one"))
    harness.objects.nodes.delete("a")
    harness.now = seconds(15)
    const plan = harness.reconcile("a")
    for (const key of plan.wake ?? []) harness.reconcile(key)
    expect([...harness.memory.keys()]).toEqual(["@zones", "b"])
    expect(harness.memory.get("@zones")).toEqual({ ":two": { ready: 1, silent: 0 } })
  })
})

describe("the zone counts", () => {
  it("queue the zone that changed, and all zones when the last one goes down or the first recovers", () => {
    const as = (zone: string, how: "ready" | "silent") => ({ zone, as: how })
    const up = recount(recount({}, undefined, as("a", "ready")), undefined, as("b", "ready"))
    const half = recount(up, as("a", "ready"), as("a", "silent"))
    const out = recount(half, as("b", "ready"), as("b", "silent"))
    expect(affectedZones(up, up)).toEqual([])
    expect(affectedZones(up, half)).toEqual([zoneKey("a")])
    expect(affectedZones(half, out)).toEqual([zoneKey("a"), zoneKey("b")])
    expect(affectedZones(out, half)).toEqual([zoneKey("a"), zoneKey("b")])
    expect(recount(recount(out, as("b", "silent"), undefined), as("a", "silent"), undefined)).toEqual({})
  })
})
