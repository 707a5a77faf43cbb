import { describe, expect, it, test } from "vitest"
import { bodyOf, ControllerHarness } from "../../dev/testing/controllers.ts"
import { casesOf, describeTable } from "../../dev/testing/tables.ts"
import { ttl } from "./ttl.ts"

const annotation = "node.alpha.kubernetes.io/ttl"
const node = (name: string, seconds?: string): object => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name, ...(seconds === undefined ? {} : { annotations: { [annotation]: seconds } }) },
})
const patch = (seconds: number): object => ({ metadata: { annotations: { [annotation]: String(seconds) } } })

/** A harness with this many nodes. */
function harnessOf(count: number): ControllerHarness {
  const harness = new ControllerHarness(ttl)
  for (let i = 0; i < count; i++) harness.put("nodes", node(`other-${i}`))
  return harness
}

describe("the ttl of cached Secrets and ConfigMaps", () => {
  it("rises with the cluster size and falls with hysteresis, so that it does not flap", () => {
    const harness = harnessOf(100)
    const seen = [harness.reconcile("other-0")]
    harness.put("nodes", node("other-100"))
    seen.push(harness.reconcile("other-0"))
    for (let i = 100; i > 89; i--) harness.objects.nodes.delete(`other-${i}`)
    seen.push(harness.reconcile("other-0"))
    harness.objects.nodes.delete("other-89")
    seen.push(harness.reconcile("other-0"))
    expect(seen.map(bodyOf)).toEqual([patch(0), patch(15), patch(15), patch(0)])
  })

  it("is updated on a Node at that Node's next change of any kind", () => {
    const harness = harnessOf(101)
    const [before, object] = [node("a", "0"), { ...node("a", "0"), spec: {} }] as never[]
    expect(harness.wakes({ key: "a", object, before })).toEqual(["a"])
  })
})

describeTable("nodes-taints-eviction", (cases) => {
  test.each(casesOf(cases, "TestDesiredTTL").map(({ id, value }) => [id, value as never] as const))(
    "%s",
    (_id, row: { addNode: boolean; nodeCount: number; boundaryStep: number; expectedTTL: number }) => {
      const harness = harnessOf(row.nodeCount)
      harness.memory.set("@step", row.boundaryStep)
      if (row.addNode) harness.put("nodes", node("added"))
      else harness.objects.nodes.delete("other-0")
      expect(bodyOf(harness.reconcile(row.addNode ? "added" : "other-1"))).toEqual(patch(row.expectedTTL))
    },
  )

  test.each(casesOf(cases, "TestUpdateNodeIfNeeded").map(({ id, value }) => [id, value as never] as const))(
    "%s",
    (_id, row: { desiredTTL: number; patch: string; node: { metadata: { name: string } } }) => {
      const sizes: Readonly<Record<number, number>> = { 0: 1, 15: 101, 30: 501, 60: 1_001, 300: 2_001 }
      const harness = harnessOf((sizes[row.desiredTTL] ?? 1) - 1)
      harness.put("nodes", row.node)
      expect(bodyOf(harness.reconcile(row.node.metadata.name))).toEqual(
        row.patch === "" ? undefined : JSON.parse(row.patch),
      )
    },
  )
})
