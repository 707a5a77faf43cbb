import { expect, test } from "vitest"
import { minutes } from "../../../../core/base/time.ts"
import { withDelays } from "./delays.ts"
import { milestonesAtSaving } from "./recorded-waits.ts"

const branch = (id: number, ...times: readonly number[]) => ({
  id,
  forkedAt: 5,
  end: 30,
  inputs: times.map((at, i) => ({ at, number: i + 1 })),
})

test("a delay moves the rest of its own branch, from its first input on", () => {
  const moments = [9, 10].map((at) => ({ branch: 2, at }))
  const saved = { branch: 2, now: 20, branches: [branch(1, 10), branch(2, 10, 10, 15)], moments }
  const delays = [
    { from: 10, firstInput: 2, by: 100 },
    { from: 15, firstInput: 3, by: 1_000 },
  ]
  expect(withDelays(saved as never, { 2: delays } as never)).toEqual({
    branch: 2,
    now: 1_120,
    branches: [branch(1, 10), { ...branch(2, 10, 110, 1_115), end: 1_130 }],
    moments: [9, 110].map((at) => ({ branch: 2, at })),
  })
})

test.each([
  [0, ["a"]],
  [1, []],
])("%i microseconds beyond ten idle minutes, the saved moment waits for the goals %j", (beyond, goals) => {
  const state = { "Goal a": "passed", "Goal b": "undecided", "Node c": "passed" }
  const outcomes = { actions: { 2: "exit code 0" }, state }
  const saved = { branch: 1, now: 20 + minutes(10) + beyond, branches: [branch(1, 10, 20)], outcomes }
  expect(milestonesAtSaving(saved as never)).toEqual({ commands: [2], goals })
})
