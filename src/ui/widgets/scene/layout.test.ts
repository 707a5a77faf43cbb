import { describe, expect, test } from "vitest"
import { podSpan, sceneAxis, sceneNode, scenePod, sceneWith } from "../../../dev/testing/stored-scene.ts"
import type { ScenePlan } from "../../../worker/protocol/scene.ts"
import type { Rect } from "../rect.ts"
import { layoutScene, spanIn } from "./layout.ts"

const plan: ScenePlan = { subject: "pods", workloads: ["web"], hasRequests: true, countsServed: false, gauges: [] }
const size = { width: 700, height: 260 }
const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

describe("the places of Pods", () => {
  test("a new Pod takes the place of one that has gone, and stands beside one that is still there", () => {
    const pods = [scenePod([podSpan(0, 10)]), scenePod([podSpan(5, 60)]), scenePod([podSpan(20, 60)])]
    const { seats } = layoutScene(sceneWith({ pods }), plan, size)
    const [first, second, third] = [0, 1, 2].map((pod) => seats.find((seat) => seat.pod === pod)?.box.x)
    expect(third).toBe(first)
    expect(second).not.toBe(first)
  })

  test.each([
    [60, 60, ["a: Ready"]],
    [50, 55, ["a: Deleted"]],
  ])("a Pod that was Pending, and then ran until %i s, is only on its node at %i s", (until, at, shown) => {
    const pod = scenePod([podSpan(0, 20, "Pending"), podSpan(20, until, "Ready", { node: "a" })])
    const scene = sceneWith({ pods: [pod], nodes: [sceneNode("a")] })
    const { seats } = layoutScene(scene, { ...plan, subject: "nodes" }, size)
    const drawn = seats.flatMap((seat) => {
      const span = spanIn(seat, pod, at, sceneAxis)
      return span ? `${seat.node}: ${span.state}` : []
    })
    expect(drawn).toEqual(shown)
  })

  test.each([
    [3, 700, false],
    [6, 366, false],
    [30, 700, true],
    [100, 366, true],
  ])("%i Pods on nodes fit %i pixels without touching", (count, width, isTiled) => {
    const nodes = ["a", "b", "c"].map((name) => sceneNode(name))
    const pods = Array.from({ length: count }, (_, i) =>
      scenePod([podSpan(0, 60, "Ready", { node: nodes[i % 3]?.name ?? "" })]),
    )
    const layout = layoutScene(sceneWith({ pods, nodes }), { ...plan, subject: "nodes" }, { ...size, width })
    const boxes = layout.seats.map(({ box }) => box)
    expect([boxes.length, layout.isTiled]).toEqual([count, isTiled])
    expect(boxes.filter((a) => boxes.some((b) => a !== b && overlap(a, b)))).toEqual([])
    expect(boxes.filter(({ x, y, ...box }) => x < 0 || x + box.width > width || y + box.height > size.height)).toEqual(
      [],
    )
  })
})
