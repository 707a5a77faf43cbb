// The picture of any cluster is whole, and no line in it crosses a card or a text.
import * as fc from "fast-check"
import { describe, expect, test } from "vitest"
import { caseCount } from "../../../../dev/testing/case-count.ts"
import { openCatalogue } from "../../../../messages/catalogue.ts"
import type { Direction } from "../../../../world/scenarios/direction.ts"
import { inside, widened } from "../../../widgets/rect.ts"
import { displayOf } from "../direction.ts"
import { sceneOf, type ClusterShape } from "../fixtures/clusters.ts"
import { boxText } from "../fixtures/facts.ts"
import { checkPicture } from "../fixtures/picture-faults.ts"
import { Lanes } from "../packets/lanes.ts"
import { fold } from "./density.ts"
import type { Layout } from "./layout.ts"
import { isFault } from "./sheet.ts"

openCatalogue()

const panes = {
  phone: { width: 390, height: 380 },
  "laptop beside the editor": { width: 480, height: 370 },
  "laptop above the terminal": { width: 928, height: 370 },
  projector: { width: 1920, height: 980 },
}

async function check(
  shape: ClusterShape,
  direction: Direction,
  pane: { width: number; height: number },
  named: string[] = [],
) {
  const [result] = await checkPicture({
    ...sceneOf(shape),
    view: "cluster",
    display: displayOf(direction),
    named,
    panes: { pane },
  })
  return result!
}

const anyCluster: fc.Arbitrary<ClusterShape> = fc.record({
  nodeCount: fc.integer({ min: 1, max: 6 }),
  tiers: fc.uniqueArray(
    fc.record({
      name: fc.constantFrom("web", "api", "db", "redis-cart", "frontend", "recommendationservice"),
      pods: fc.array(fc.nat(5), { minLength: 1, maxLength: 8 }),
      fault: fc.constantFrom(undefined, undefined, undefined, "crash", "selector", "rollout", "pending"),
    }),
    { selector: ({ name }) => name, minLength: 1, maxLength: 5 },
  ),
  hasRoute: fc.boolean(),
  hasDeadNode: fc.nat(4).map((n) => n === 4),
})
const anyDirection = fc.constantFrom<Direction>(
  {},
  { show: ["users", "routes", "services", "nodes", "workloads"] },
  { show: ["users", "routes", "services", "pods"], facts: ["ips"] },
  { show: ["users", "nodes", "workloads"] },
)

/** The faults of a cluster that no card or frame of its Cluster view shows. */
function unshownFaults({ tiers, nodeCount, hasDeadNode }: ClusterShape, layout: Layout, showsNodes: boolean) {
  const texts = layout.boxes.filter(isFault).map((box) => `${box.id} ${boxText(box)}`)
  const deadNode = `node-${nodeCount}`
  const hasPodOnIt = layout.boxes.some(({ description }) => description?.includes(`On ${deadNode}.`))
  // The tray of Pods without a node has room for a few, and counts the rest.
  const expected = tiers.flatMap(({ name, fault }) =>
    fault === "selector" ? `services/default/${name} ` : fault && fault !== "pending" ? `pods/default/${name}-` : [],
  )
  return [...expected, ...(hasDeadNode && (showsNodes || hasPodOnIt) ? [deadNode] : [])].filter(
    (each) => !texts.some((text) => text.includes(each)),
  )
}

test("a generated cluster has no line through a card, and folds away no fault, no visitor and nothing that is named @medium", async () => {
  const anyPane = fc.constantFrom(...Object.values(panes))
  await fc.assert(
    fc.asyncProperty(anyCluster, anyDirection, anyPane, fc.boolean(), async (shape, direction, pane, namesPods) => {
      const prefix = `pods/default/${shape.tiers[0]?.name}-`
      const { layout, faults, hidden } = await check(shape, direction, pane, namesPods ? [`${prefix}*`] : [])
      const ids = layout.boxes.map(({ id }) => id)
      expect(faults).toEqual([])
      expect(ids).toContain("users")
      if (pane === panes.projector) expect(layout.fits).toBe(true)
      // The map's faults come from the worker, and have their own tests.
      if (!ids.some((id) => id.startsWith("pods/") || id.startsWith("slots:"))) return
      expect(unshownFaults(shape, layout, direction.show?.includes("nodes") ?? true)).toEqual([])
      const first = namesPods ? ids.find((id) => id.startsWith(prefix)) : layout.boxes.find(isFault)?.id
      if (namesPods && shape.tiers[0]?.fault !== "pending") expect(first).toBeDefined()
      if (!namesPods && first) expect(hidden).not.toContain(first)
    }),
    { numRuns: caseCount(1_000, 40) },
  )
})

test("many nodes share the lane of their routine messages, but a lost one starts at its node", async () => {
  const shape = { nodeCount: 14, tiers: [], hasRoute: false, hasDeadNode: false }
  const { layout } = await check(shape, {}, panes.projector)
  const lanes = new Lanes(layout, [...sceneOf(shape).nodes.keys()])
  const from = (node: string, lost = false) => lanes.between(node, "control-plane/kube-apiserver", { lost })!
  expect(from("node-1")).toBe(from("node-14"))
  expect(inside(widened(layout.rects.get("node-1")!, 1), from("node-1", true)[0]!)).toBe(true)
})

describe("a wrong selector", () => {
  const pane = panes["laptop above the terminal"]
  const shapeWith = (fault?: "selector" | "crash"): ClusterShape => ({
    nodeCount: 3,
    tiers: [{ name: "web", pods: [0, 1, 2], fault }],
    hasRoute: false,
    hasDeadNode: false,
  })

  test("shows its Service in a lesson that leaves Services out, which a fault of the Pods does not", async () => {
    const faults = [undefined, "crash", "selector"] as const
    const results = await Promise.all(
      faults.map((fault) => check(shapeWith(fault), { show: ["users", "nodes"] }, pane)),
    )
    expect(results.map(({ layout }) => layout.rects.has("services/default/web"))).toEqual([false, false, true])
  })

  test("needs no Pods, which a lesson about Services alone draws only if they fail", async () => {
    const faults = ["selector", "crash"] as const
    const results = await Promise.all(
      faults.map((fault) => check(shapeWith(fault), { show: ["users", "services"] }, pane)),
    )
    expect(results.map(({ layout }) => layout.boxes.some(({ id }) => id.startsWith("pods/")))).toEqual([false, true])
  })

  test("makes its card wider, and not higher", async () => {
    const [before, after] = await Promise.all(
      [shapeWith(), shapeWith("selector")].map(async (shape) => (await check(shape, {}, pane)).layout),
    )
    const card = after!.boxes.find(({ id }) => id === "services/default/web")!
    expect(boxText(card)).toContain("Service web <warning> Selector app=webx matches no Pods")
    expect(card.lines.length).toBeLessThanOrEqual(before!.boxes.find(({ id }) => id === card.id)!.lines.length)
  })
})

describe("a picture that does not fit", () => {
  const web = { name: "web", pods: [0, 0, 0, 0, 1, 1, 1, 1, 2, 2, 2, 2] }
  const shape = { nodeCount: 3, tiers: [web], hasRoute: false, hasDeadNode: false }
  const lesson: Direction = { show: ["users", "services", "nodes", "workloads"] }
  const idsOf = ({ layout }: Awaited<ReturnType<typeof check>>) =>
    layout.boxes.map(({ id }) => id.replace("/default", ""))

  test("folds Pods into slots, and leads the wires and the requests to those", async () => {
    const { layout, faults } = await check(shape, lesson, { width: 586, height: 250 })
    const cards = layout.boxes.filter(({ id }) => id.startsWith("slots:"))
    expect([layout.fits, layout.fold, faults]).toEqual([true, fold.pods, []])
    expect(cards.map(boxText)).toEqual(Array.from({ length: 3 }, () => "web [1.0] <ready ready ready ready>"))
    expect(layout.wires.filter(({ from }) => from.startsWith("services/")).map(({ to }) => to)).toEqual(
      cards.map(({ id }) => id),
    )
    expect(layout.rects.get("pods/default/web-5d7f8c9b4f-x2k10")).toEqual(cards[0]?.rect)
  })

  test("keeps the card of a Pod that a step names, and of one with a fault", async () => {
    const result = await check(
      { ...shape, tiers: [{ ...web, fault: "rollout" }] },
      lesson,
      { width: 586, height: 300 },
      ["pods/default/web-5d7f8c9b4f-x2k10"],
    )
    expect([result.layout.fits, idsOf(result).filter((id) => id.startsWith("pods/"))]).toEqual([
      true,
      ["pods/web-5d7f8c9b4f-x2k10", "pods/web-5d7f8c9b4f-x2k21"],
    ])
  })

  test("keeps the facts that were asked for, while another fold makes it fit", async () => {
    const results = await Promise.all(
      [330, 350, 370, 390].map((height) => check(shape, { facts: ["ips"] }, { width: 928, height })),
    )
    const { layout } = results.find((each) => each.layout.fold === fold.controllers)!
    expect(layout.boxes.filter((box) => boxText(box).includes("10.244.1.2"))).toHaveLength(12)
  })

  test("keeps those facts on one Pod when its siblings become slots", async () => {
    const { layout } = await check(shape, { ...lesson, facts: ["ips"] }, { width: 586, height: 290 })
    expect([layout.fold, layout.boxes.filter((box) => boxText(box).includes("10.244.1.2")).length]).toEqual([
      fold.facts,
      1,
    ])
  })

  test("keeps a machine that has died, or else shows that on one of its Pods", async () => {
    const [higher, lower] = await Promise.all(
      [260, 190].map((height) => check({ ...shape, hasDeadNode: true }, lesson, { width: 586, height })),
    )
    expect([higher!.layout.fits, idsOf(higher!).includes("group:node-3")]).toEqual([true, true])
    expect(lower!.layout.boxes.filter(isFault).map(boxText)).toEqual([expect.stringContaining("node-3")])
  })

  test("draws a waiting Pod of each workload before a second one of any", async () => {
    const tiers = ["web", "api"].map((name) => ({ name, pods: [0, 1, 2, 0, 1, 2], fault: "pending" as const }))
    const scene = sceneOf({ ...shape, tiers })
    const graph = scene.diagram.graph!
    const objects = graph.objects.map((each) => (each.pod ? { ...each, pod: { ...each.pod, node: "" } } : each))
    const [result] = await checkPicture({
      ...scene,
      diagram: { graph: { ...graph, objects } },
      view: "cluster",
      display: displayOf({ show: ["nodes"] }),
      named: [],
      panes: { phone: panes.phone },
    })
    const drawn = idsOf(result!).flatMap((id) => /^pods\/(\w+)/.exec(id)?.[1] ?? [])
    expect(new Set(drawn)).toEqual(new Set(["web", "api"]))
  })

  test("keeps the nodes of an empty cluster", async () => {
    const result = await check({ ...shape, tiers: [] }, {}, { width: 700, height: 90 })
    expect(idsOf(result)).toEqual(expect.arrayContaining(["node-1", "node-2", "node-3"]))
  })

  test("ends as the map, with one card for each workload", async () => {
    const tiers = ["web", "api", "db", "cache", "queue"].map((name) => ({ name, pods: [0, 1, 2] }))
    const result = await check({ ...shape, tiers }, lesson, { width: 390, height: 200 })
    expect(result.layout.fits).toBe(true)
    expect(idsOf(result).toSorted()).toEqual([...tiers.map(({ name }) => `deployments/${name}`), "users"].toSorted())
  })

  test("on a phone tells old Pods from new ones by their versions and the ends of their names", async () => {
    const tiers = [{ name: "shop", pods: [0, 1, 2, 2], fault: "rollout" as const }]
    const { layout } = await check({ ...shape, tiers }, { show: ["users", "nodes", "workloads"] }, panes.phone)
    const texts = layout.boxes.filter(({ id }) => id.startsWith("pods/")).map(boxText)
    expect(texts.map((text) => [/\[(.*?)\]/.exec(text)?.[1], /x2k\d+/.exec(text)?.[0]].join(" "))).toEqual([
      "1.0 x2k10",
      "1.0 x2k11",
      "1.0 x2k12",
      "2.O x2k13",
    ])
  })
})
