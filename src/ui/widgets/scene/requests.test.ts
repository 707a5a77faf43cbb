import { describe, expect, test } from "vitest"
import { scenePod, sceneWith } from "../../../dev/testing/stored-scene.ts"
import type { Dot, ScenePlan } from "../../../worker/protocol/scene.ts"
import { layoutScene } from "./layout.ts"
import type { Pace } from "./pace.ts"
import { keyframesOf, lanesOf } from "./request-layer.tsx"
import { legsAt, legsOf, placeOn, recentLosses } from "./requests.ts"
import { wiresOf } from "./wires.ts"

const plan: ScenePlan = { subject: "pods", workloads: ["web"], hasRequests: true, countsServed: false, gauges: [] }
/** One second of the run is watched for one second. */
const pace: Pace = { watchedAt: (at) => at, timeAt: (watched) => watched }
const layout = layoutScene(sceneWith({ pods: [scenePod()] }), plan, { width: 700, height: 260 })
const setting = { layout, wires: wiresOf(layout), pace, colourAt: () => "blue" }

const dot = (more: Partial<Dot> = {}): Dot => ({ sentAt: 0, endedAt: 0, outcome: "served", count: 1, pod: 0, ...more })

const drawnAt = (dots: readonly Dot[], at: number) =>
  legsAt(legsOf(dots, setting), at).map((leg) => ({ shape: leg.shape, ...placeOn(leg, at) }))

describe("requests", () => {
  test("travel from the users to the Service, and from there to their Pod, where they disappear", () => {
    const placeAt = (at: number) => drawnAt([dot()], at).map(({ x, y }) => [Math.round(x), Math.round(y)])
    expect([-0.71, -0.7, -0.35, 0, 0.225, 0.5, 1].map(placeAt)).toEqual([
      [],
      [[140, 36]],
      [[209, 36]],
      [[350, 56]],
      [[350, 111]],
      [[350, 160]],
      [],
    ])
  })

  test("wait side by side as rings, and take a place that has become free", () => {
    const dots = [
      dot({ outcome: "timeout", endedAt: 2 }),
      dot({ outcome: "waiting" }),
      dot({ outcome: "waiting", sentAt: 5 }),
    ]
    expect(drawnAt(dots, 1)).toMatchObject([350, 340].map((x) => ({ shape: "ring", x, y: 160 })))
    expect(drawnAt(dots, 2.2).map(({ shape }) => shape)).toEqual(["cross", "ring"])
    expect(drawnAt(dots, 50).map(({ x }) => x)).toEqual([340, 350])
  })

  test("bounce off the Service if they reach no Pod", () => {
    const [cross] = drawnAt([{ sentAt: 0, endedAt: 0, outcome: "refused", count: 1 }], 0.3)
    expect(cross?.shape).toBe("cross")
    expect(cross?.x).toBeLessThan(layout.entrance.x)
  })

  test("bounce off for a moment if they fail, and look different if they are retried", () => {
    const shapesAt = (at: number) =>
      drawnAt([dot({ outcome: "reset" }), dot({ outcome: "retried" })], at).map(({ shape }) => shape)
    expect([1.3, 1.4].map(shapesAt)).toEqual([["cross", "retry"], []])
  })

  test.each([
    ["reset", [false, false, true, true, false]],
    ["timeout", [false, true, true, true, false]],
    ["retried", [false, false, false, false, false]],
  ] as const)("that end in '%s' are named as lost at %j", (outcome, named) => {
    const isNamedAt = (at: number) => recentLosses([dot({ outcome, endedAt: 2 })], pace, at).get(0) === outcome
    expect([0.3, 0.4, 2, 3.1, 3.3].map(isNamedAt)).toEqual(named)
  })
})

describe("the lanes of a playing scene", () => {
  const dots = Array.from({ length: 100 }, (_, i) =>
    dot({ sentAt: i / 8, endedAt: i / 8, outcome: i === 50 ? "waiting" : "served" }),
  )
  const legs = legsOf(dots, setting)
  const lanes = lanesOf(legs)

  test("carry every leg, on few more elements than are seen at once", () => {
    expect(new Set(lanes.flatMap((lane) => lane.legs))).toEqual(new Set(legs))
    expect(lanes.length).toBeLessThanOrEqual(legsAt(legs, 8.01).length + 3)
  })

  test("have keyframes in order, which are invisible at both ends", () => {
    for (const lane of lanes) {
      const keyframes = keyframesOf(lane, -1, 20)
      const offsets = keyframes.map(({ offset }) => offset ?? Number.NaN)
      expect(offsets).toEqual(offsets.filter(Number.isFinite).toSorted((a, b) => a - b))
      expect([keyframes[0], keyframes.at(-1)]).toMatchObject([
        { offset: 0, opacity: 0 },
        { offset: 1, opacity: 0 },
      ])
    }
  })
})
