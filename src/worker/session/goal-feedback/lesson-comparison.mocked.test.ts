import { beforeEach, expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { LessonTask } from "../../../teaching/lessons/task-text.ts"
import type { Work } from "./difference-search.ts"
import { compareAttempt } from "./lesson-comparison.ts"

const fake = vi.hoisted(() => ({ solvingTime: 0, passes: true, timeout: 0, found: [] as unknown[] }))

vi.mock("../../../teaching/why/solution/subjects.ts", () => ({ subjectsIn: () => [] }))
vi.mock("../../../teaching/why/solution/describe.ts", () => ({ describeMistake: (mistake: unknown) => mistake }))
vi.mock("./review-commands.ts", () => ({}))
vi.mock("./lesson-trial.ts", () => ({
  LessonTrial: class {
    kernel = { now: seconds(100) }
    constructor(_kernel: unknown, _budget: unknown, timeout: number) {
      fake.timeout = timeout
    }
    replay = () => []
    run = () => []
    wait = () => [];
    *passes() {
      yield
      this.kernel = { now: (this.kernel.now + fake.solvingTime) as never }
      return fake.passes
    }
  },
}))
vi.mock("./difference-search.ts", () => {
  function* search(index: number) {
    yield
    return fake.found[index]
  }
  return {
    enteredTexts: () => [],
    DifferenceSearch: class {
      constructor({ copyOf }: { copyOf: () => unknown }) {
        copyOf()
      }
      byArguments = () => search(0)
      bySettings = () => search(1)
      bySteps = () => search(2)
    },
  }
})

beforeEach(() => void Object.assign(fake, { solvingTime: 0, passes: true, timeout: 0, found: [] }))

function compare() {
  const hints = [[{ type: "code", language: "console", text: ["kubectl create namespace a"] }]] as const
  const task: LessonTask = { steps: [{ type: "check", goal: "goal", blocks: [], hints }], position: 0, values: {} }
  const comparison = compareAttempt({ actions: [] } as unknown as Work, task, "goal")
  let step = comparison.next()
  while (!step.done) step = comparison.next()
  return step.value
}

test.each([
  [0, 28],
  [8, 28],
  [60, 80],
])("if the solution passes after %i s, a repair has %i s", (solvingTime, timeout) => {
  fake.solvingTime = seconds(solvingTime)
  compare()
  expect(fake.timeout).toBe(seconds(timeout))
})

const named = (type: string) => ({ type, mistake: "named" })

test.each([
  ["the first named mistake wins", [named("arguments"), named("changes")], named("arguments")],
  ["a named mistake wins over an earlier correction", [{ type: "arguments" }, named("changes")], named("changes")],
  [
    "without a named mistake, the first correction is offered",
    [{ type: "arguments" }, { type: "changes" }],
    { type: "arguments" },
  ],
  ["a restart is left to the search for steps", [undefined, named("restart"), named("steps")], named("steps")],
  ["a task that only needs time has no mistake", [undefined, named("delay"), named("steps")], undefined],
])("%s", (_, found, comparison) => {
  fake.found = found
  expect(compare()).toEqual(comparison)
})

test("nothing is compared with a solution that fails", () => {
  Object.assign(fake, { passes: false, found: [named("arguments")] })
  expect(compare()).toBeUndefined()
})
