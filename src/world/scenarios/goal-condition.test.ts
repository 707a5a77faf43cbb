// When a goal that reads traffic, or follows a fault, can be judged. Times are in seconds.
import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { NoValue } from "../../core/cel/values.ts"
import type { EvalContext } from "./conditions/eval-context.ts"
import { trafficFunctions } from "./conditions/traffic.ts"
import { awaitsRequests, expectsFirstRequest, standInsOf } from "./goal-condition.ts"
import type { GoalState } from "./goals.ts"
import { faultObservedAt, observedUntil } from "./observation.ts"
import type { RunContext } from "./run-context.ts"
import type { RunState, StepState } from "./run-state.ts"
import type { Goal } from "./script/goal.ts"
import type { Scenario } from "./script/scenario.ts"

function trafficWith(succeeded: number, failed: number, more: object = {}) {
  const stats = { sent: 20, succeeded, failed, latencyAt: (permille: number) => (succeeded > 0 ? permille : undefined) }
  const context = { traffic: (name: string) => (name === "users" ? stats : undefined), ...more } as EvalContext
  return (name = "users") => trafficFunctions["traffic"]!.run(context, name)
}

describe("a stream", () => {
  const judgedAs = (mode: string) => ({ standIns: standInsOf({ mode } as Goal) })

  test.each([
    ["with responses has its own numbers", 3, 1, judgedAs("Never"), { failed: 1, success: 0.75, p50: 500, p99: 990 }],
    ["without requests meets no goal", 0, 0, judgedAs("Always"), { failed: NaN, success: NaN, p99: NaN }],
    [
      "without requests is at its worst for a Never goal",
      0,
      0,
      judgedAs("Never"),
      { failed: Infinity, success: 0, p99: seconds(86_400) },
    ],
    ["without requests has not failed outside a goal", 0, 0, {}, { failed: 0, success: NaN }],
    [
      "with a small sample gets the benefit of the doubt",
      0,
      9,
      { sampleSizeMin: 10 },
      { failed: 9, success: 1, p99: 0 },
    ],
    ["with a full sample does not", 0, 10, { sampleSizeMin: 10 }, { failed: 10, success: 0, p99: NaN }],
  ])("%s", (_, succeeded, failed, more, expected) =>
    expect(trafficWith(succeeded, failed, more)()).toMatchObject(expected),
  )

  test("can leave out what was not measured, and has no value before it starts", () => {
    expect(trafficWith(0, 0, { omitsUnmeasured: true })()).toEqual({ sent: 20, succeeded: 0, failed: 0 })
    expect(trafficWith(1, 0)("other")).toBeInstanceOf(NoValue)
  })
})

function contextAt(now: number, answered: number, ...marks: number[]) {
  const runState = {
    startedAt: seconds(10),
    marks: new Map(marks.map((at) => [at, seconds(at)])),
    traffic: { users: { sent: 1, answered, failed: 0, latency: {} } },
    trafficAtMark: {},
  }
  return {
    context: { now: seconds(now) },
    evalContext: { reader: { now: seconds(now) } },
    runState,
    scenario: {},
  } as unknown as RunContext
}

test.each([
  ["Always", false, 9, 59, true],
  ["Always", false, 10, 59, false],
  ["Always", false, 9, 60, false],
  ["Always", true, 9, 59, false],
  ["Never", true, 9, 59, true],
  ["Never", false, 9, 59, false],
  ["Eventually", false, 0, 59, true],
  ["Eventually", false, 1, 59, false],
  ["AtEnd", false, 0, 59, false],
])(
  "whether a goal of mode %s whose condition is %s, after %i requests and %i of 60 s, awaits more: %s",
  (mode, holds, ended, now, expected) => {
    // The condition is as desired exactly while the sample is too small.
    const run = ({ sampleSizeMin = 0 }: EvalContext) => ({ value: ended < sampleSizeMin === (mode !== "Never") })
    const goal = { mode, within: seconds(60), expect: { uses: new Set(["traffic"]), run } } as unknown as Goal
    expect(awaitsRequests(contextAt(now, ended), goal, { openedAt: 0 } as GoalState, holds)).toBe(expected)
  },
)

test("a first request is expected for 30 s after the start, and after each mark", () => {
  const contexts = [
    contextAt(39, 0),
    contextAt(40, 0),
    contextAt(39, 1),
    contextAt(79, 0, 50, 20),
    contextAt(80, 0, 50),
  ]
  expect(contexts.map(expectsFirstRequest)).toEqual([true, false, false, true, false])
})

test.each([
  [undefined, undefined, 70],
  [310, undefined, 370],
  [311, undefined, 70],
  [310, 40, 100],
])(
  "a step at 10 s that recovers at %s s, and did at %s s, is observed until %i s",
  (recoversAt, recoveredAt, until) => {
    const step = {
      at: seconds(10),
      recoversAt: recoversAt && seconds(recoversAt),
      recoveredAt: recoveredAt && seconds(recoveredAt),
    }
    expect(observedUntil(step as StepState)).toBe(seconds(until))
  },
)

test("a fault has had its effect a minute after its first run, or when its experiment ends", () => {
  const steps = [
    { name: "fault", action: { type: "fault" } },
    { name: "apply", action: { type: "apply" } },
    { name: "later", action: { type: "fault" } },
  ]
  const runState = {
    startedAt: seconds(5),
    steps: new Map(["fault", "apply"].map((name) => [name, { at: seconds(50) }])),
    repeats: new Map([["fault", { firstAt: seconds(20) }]]),
  } as unknown as RunState
  const observedAt = (since: string, duration?: number) =>
    faultObservedAt(
      runState,
      { steps, experiment: duration && { duration: seconds(duration) } } as unknown as Scenario,
      { since } as Goal,
    )
  expect([observedAt("fault"), observedAt("fault", 30), observedAt("fault", 300)]).toEqual([80, 35, 80].map(seconds))
  expect([observedAt("apply"), observedAt("later")]).toEqual([undefined, undefined])
})
