import { describe, expect, test } from "vitest"
import { podSpan, sceneNode, scenePod, sceneWith } from "../../../dev/testing/stored-scene.ts"
import type { Scene, ScenePlan } from "../../../worker/protocol/scene.ts"
import { widened, type Rect } from "../rect.ts"
import { crosses, segmentsAlong } from "../wires/terrain.ts"
import { layoutScene, leastHeight, type SceneLayout } from "./layout.ts"
import { wiresOf } from "./wires.ts"

const plan: ScenePlan = { subject: "pods", workloads: ["web"], hasRequests: true, countsServed: false, gauges: ["cpu"] }

/** A run that needs every caption. */
function sceneOf(podCount: number, nodeCount: number, hasEntrance: boolean): Scene {
  const nodes = Array.from({ length: nodeCount }, (_, i) => sceneNode(`n${i}`, { zone: `z${i % 2}` }))
  const pods = Array.from({ length: podCount }, (_, i) =>
    scenePod([podSpan(0, 60, "Ready", { node: `n${i % nodeCount}` })]),
  )
  const traffic = {
    ...(hasEntrance && { entrance: { kind: "Service", name: "web", hasRules: true as const } }),
    perDot: 5,
    ticksPerSecond: 1,
    gaps: [],
    waits: [],
    outcomeIndexes: [],
    outcomes: [{ outcome: "refused", count: 1 }],
  } as const
  return sceneWith({ nodes, pods, traffic })
}

/** Whatever has text. The notes of a Pod and the names of its node and zone are all under its card. */
function cardsOf({ users, entrance, gauges, captions, seats, size }: SceneLayout): readonly Rect[] {
  const bottom = Math.max(...seats.map(({ box }) => box.y + box.height))
  const underCards = { x: 0, y: bottom, width: size.width, height: size.height }
  const all = [users, entrance, gauges, captions.perDot, captions.loss, underCards, ...seats.map(({ box }) => box)]
  return all.filter((card) => card !== undefined)
}

const shapes = [1, 2, 3, 5, 8, 14, 40, 100].flatMap((pods) =>
  [1, 3, 6].flatMap((nodes) => [true, false].map((hasEntrance) => ({ pods, nodes, hasEntrance }))),
)

describe.each(["pods", "nodes"] as const)("in a scene of %s", (subject) => {
  test.each([296, 336, 366, 559, 560, 700, 872])(
    "%i pixels wide, each Pod has a line, and none crosses a card or a text",
    (width) => {
      const faults = shapes.flatMap((shape) => {
        const scene = sceneOf(shape.pods, shape.nodes, shape.hasEntrance)
        const least = leastHeight(scene, { ...plan, subject })
        return [least, least + 60, least + 200].flatMap((height) => {
          const layout = layoutScene(scene, { ...plan, subject }, { width, height })
          const { toEntrance, toPods } = wiresOf(layout)
          const segments = [...new Set(toPods.values()), ...(toEntrance ? [toEntrance] : [])].flatMap(segmentsAlong)
          const crossed = cardsOf(layout).filter((card) => segments.some((each) => crosses(each, widened(card, -0.5))))
          const isComplete = [...toPods.values()].filter(({ points }) => points.length > 1).length === shape.pods
          return crossed.length === 0 && isComplete ? [] : { ...shape, height, crossed, isComplete }
        })
      })
      expect(faults).toEqual([])
    },
  )
})
