// Which replay counts, and how far it runs. The world here is only a clock, and its first input says how it turns out.
import { expect, test, vi } from "vitest"
import { minutes, never, seconds } from "../../core/base/time.ts"
import type { Input, Saved } from "../../core/sim/recording.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import { hasOtherHistory, openingTime, replayRun, type TrustedRun } from "./replay.ts"

type Recorded = { inputs: Record<string, object>[] }

class Clock {
  now = 0
  plan = { endsAt: Infinity }
  kernels = [{ inspect: () => [{ ...this.plan, runState: this.now >= this.plan.endsAt ? { endedAt: this.now } : {} }] }]
  run = (until: number) => (this.now = until)
  input = () => (this.plan.endsAt = this.now)
  hash = () => `at ${this.now}`
  takeOutputs = () => []

  constructor({ inputs: [plan] }: Recorded) {
    Object.assign(this.plan, plan)
  }
}

vi.mock("../../world/scenarios/view.ts", () => ({
  viewScenarioRun: ({ opensAt = 0, ...plan }, now: number) =>
    now < opensAt ? { status: "setting" } : { ...plan, status: "playing", openedAt: opensAt, pointsMax: 10, now },
}))
vi.mock("../../world/cluster/cluster.ts", () => ({
  worldToReplay: (_: Topology, recorded: Recorded) => new Clock(recorded),
}))
vi.mock("../../world/cluster/engine-id.ts", () => ({ engineId: "own" }))
vi.mock("../../world/cluster/hosts.ts", () => ({ scenarioRunnerOf: () => 0 }))
vi.mock("../../world/cluster/topology.ts", () => ({ readTopology: (topology: object) => topology }))
vi.mock("../../world/cluster/outcomes.ts", () => ({
  compareOutcomes: (all: string[]) => all,
  compareDecided: () => [],
}))
vi.mock("../../world/cluster/recording/saved-at.ts", () => ({
  savedAt: (all: object, now: number) => ({ ...all, now }),
}))
vi.mock("../../world/cluster/recording/branch-inputs.ts", () => ({
  inputsOf: ({ inputs }: Recorded) => inputs,
  commitsOf: () => [],
}))
vi.mock("../../world/cluster/recording/retiming/retime.ts", () => ({
  retime: (saved: Recorded) => adjusted(saved, "retimed"),
  redate: (saved: Recorded) => adjusted(saved, "redated"),
}))

function adjusted(saved: Recorded, title: string): object {
  const points = saved.inputs[0]?.[title]
  return points ? { ...saved, inputs: [{ title, points, endsAt: 0 }] } : saved
}

const runOf = (plan: object, now = 10, outcomes?: string[]): TrustedRun =>
  ({
    topology: {},
    now: minutes(now),
    outcomes,
    inputs: [{ title: "recorded", points: 5, ...plan }],
  }) as unknown as TrustedRun

test.each([
  [true, ["differs"], { retimed: 10 }, "recorded"],
  [false, [], { retimed: 10, redated: 10, endsAt: 0 }, "recorded"],
  [false, [], { retimed: 10, redated: 6 }, "redated"],
  [false, undefined, { retimed: 10, endsAt: 0 }, "retimed"],
  [false, ["differs"], { retimed: 5, endsAt: 0 }, "retimed"],
  [false, ["differs"], { retimed: 4 }, "recorded"],
  [false, ["differs"], { retimed: 6, redated: 7 }, "redated"],
])("a run of 5 points (exact: %s) with the outcomes %j and %j counts as %s", (isExact, outcomes, plan, title) => {
  expect(replayRun(runOf(plan, 10, outcomes), isExact).final).toMatchObject({ title })
})

const goals = [{ openedAt: minutes(5), within: minutes(30) }, {}]

test.each([
  ["its end", { endsAt: minutes(20) }, 20],
  ["an hour after it was handed in", { goals }, 70],
  ["an hour after its last input", { at: minutes(15) }, 75],
  ["an hour after the deadline of its tasks", { taskList: { deadline: minutes(120) } }, 180],
  ["an hour after a deadline with extra time", { timeFactor: 2, goals }, 95],
  ["the last input of untimed tasks", { at: minutes(15), taskList: { deadline: never } }, 15],
])("a run goes on until %s", (_, plan, end) => {
  expect(replayRun(runOf(plan), true).final).toMatchObject({ now: minutes(end) })
})

test.each([
  [61, { points: 5, hash: `at ${minutes(61)}` }, ["differs"]],
  [62, undefined, []],
])("a run of one minute that was saved after %i is checked against %j", (now, whenSaved, differences) => {
  expect(replayRun(runOf({ endsAt: minutes(1) }, now, ["differs"]), true)).toMatchObject({ whenSaved, differences })
})

test("a run may last 12 hours", () => {
  expect(replayRun(runOf({}, 660), true).final.points).toBe(5)
  expect(() => replayRun(runOf({}, 661), true)).toThrow("longer than 12 simulated hours")
})

test("a scenario opens when its past is over", () => {
  expect(openingTime({} as Topology, { opensAt: seconds(7) } as unknown as Input)).toBe(seconds(7))
})

test.each([
  [{}, true],
  [{ hash: "at 5" }, false],
  [{ hash: "at 5", topology: { error: "invalid" } }, true],
  [{ hash: undefined }, false],
  [{ engine: "other" }, false],
  [{ now: minutes(721) }, false],
])("a recording with %o is known to be edited: %s", (fields, isEdited) => {
  expect(hasOtherHistory({ engine: "own", hash: "wrong", now: 5, inputs: [], ...fields } as unknown as Saved)).toBe(
    isEdited,
  )
})
