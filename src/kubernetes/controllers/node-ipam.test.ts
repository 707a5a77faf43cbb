import { describe, expect, it, test } from "vitest"
import { bodyOf, ControllerHarness } from "../../dev/testing/controllers.ts"
import { casesOf, describeTable } from "../../dev/testing/tables.ts"
import { nodeIpam } from "./node-ipam.ts"

const node = (name: string, podCIDR?: string): object => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name, uid: name },
  ...(podCIDR === undefined ? {} : { spec: { podCIDR, podCIDRs: [podCIDR] } }),
})

/** Adds a Node, applies the Pod CIDR that the controller assigns, and returns it. */
function addNode(harness: ControllerHarness, name: string): string | undefined {
  harness.put("nodes", node(name))
  const body = bodyOf(harness.reconcile(name)) as { spec: { podCIDR: string } } | undefined
  if (body) harness.put("nodes", node(name, body.spec.podCIDR))
  harness.reconcile(name)
  return body?.spec.podCIDR
}

function removeNode(harness: ControllerHarness, name: string): readonly string[] {
  const object = harness.objects.nodes.get(name)
  harness.objects.nodes.delete(name)
  const keys = harness.wakes({ key: name, object: undefined, before: object })
  harness.reconcile(name)
  return keys
}

describe("Pod CIDRs", () => {
  it("are assigned round-robin, and not reused immediately after their Node is deleted", () => {
    const harness = new ControllerHarness(nodeIpam)
    harness.begin()
    const given = ["a", "b", "c"].map((name) => addNode(harness, name))
    removeNode(harness, "b")
    given.push(addNode(harness, "b"))
    for (let i = 4; i < 256; i++) addNode(harness, `n${i}`)
    given.push(addNode(harness, "d"))
    expect(given).toEqual(["10.244.0.0/24", "10.244.1.0/24", "10.244.2.0/24", "10.244.3.0/24", "10.244.1.0/24"])
  })

  it("of existing Nodes are recovered after a restart, and assignment resumes at the first free one", () => {
    const harness = new ControllerHarness(nodeIpam)
    for (const [i, name] of ["a", "b", "d"].entries())
      harness.put("nodes", node(name, `10.244.${i === 2 ? 3 : i}.0/24`))
    harness.begin()
    expect([addNode(harness, "c"), addNode(harness, "e")]).toEqual(["10.244.2.0/24", "10.244.4.0/24"])
  })

  it("can run out, with an Event, and freed ones go to waiting Nodes", () => {
    const harness = new ControllerHarness(nodeIpam)
    harness.begin()
    for (let i = 0; i < 256; i++) addNode(harness, `n${i}`)
    expect(addNode(harness, "late")).toBeUndefined()
    expect(harness.reconcile("late").events?.[0]?.draft).toMatchObject({
      reason: "CIDRNotAvailable",
      message: "Node late status is now: CIDRNotAvailable",
    })
    expect(removeNode(harness, "n77")).toEqual(["n77", "late"])
    expect(addNode(harness, "late")).toBe("10.244.77.0/24")
  })

  it("assigned by another controller take precedence, and free the one that was reserved", () => {
    const harness = new ControllerHarness(nodeIpam)
    harness.begin()
    harness.put("nodes", node("a"))
    harness.reconcile("a")
    harness.put("nodes", node("a", "10.244.9.0/24"))
    harness.reconcile("a")
    const given = Array.from({ length: 256 }, (_, i) => addNode(harness, `n${i}`))
    expect(given.slice(0, 9).at(-1)).toBe("10.244.10.0/24")
    expect(given.slice(-2)).toEqual(["10.244.0.0/24", undefined])
  })

  it("come from a larger block in a larger cluster", () => {
    const harness = new ControllerHarness(nodeIpam, "10.128.0.0/11")
    harness.begin()
    const given = Array.from({ length: 300 }, (_, i) => addNode(harness, `n${i}`))
    expect([given[0], given[256], given[299]]).toEqual(["10.128.0.0/24", "10.129.0.0/24", "10.129.43.0/24"])
  })
})

/** A row of upstream's CIDR set tests. */
interface RangeRow {
  readonly clusterCIDRStr: string
  readonly subnetMaskSize?: number
  readonly subNetMaskSize?: number
  readonly index?: number
  readonly CIDRBlock?: string
  readonly subNetCIDRStr?: string
  readonly expectErr?: boolean
  readonly expectedBit?: number
}

describeTable("nodes-taints-eviction", (cases) => {
  // Run only the rows for IPv4 with a /24 per Node, which is all that this controller assigns.
  const rows = (name: string) =>
    casesOf(cases, name)
      .map(({ id, value }) => [id, value as unknown as RangeRow] as const)
      .filter(
        ([, { clusterCIDRStr, subnetMaskSize, subNetMaskSize }]) =>
          (subnetMaskSize ?? subNetMaskSize) === 24 && !clusterCIDRStr.includes(":"),
      )

  test.each(rows("TestIndexToCIDRBlock"))("%s", (_id, { clusterCIDRStr, index = 0, CIDRBlock }) => {
    const harness = new ControllerHarness(nodeIpam, clusterCIDRStr)
    for (let i = 0; i < index; i++) addNode(harness, `n${i}`)
    expect(addNode(harness, "last")).toBe(CIDRBlock)
  })

  test.each(rows("TestGetBitforCIDR"))(
    "%s",
    (_id, { clusterCIDRStr, subNetCIDRStr = "", expectErr = false, expectedBit = 0 }) => {
      const harness = new ControllerHarness(nodeIpam, clusterCIDRStr)
      harness.put("nodes", node("known", subNetCIDRStr))
      harness.begin()
      expect(harness.memory.get("known")).toBe(expectErr ? undefined : expectedBit)
    },
  )
})
