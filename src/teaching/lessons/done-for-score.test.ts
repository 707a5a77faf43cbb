import { expect, test } from "vitest"
import { isStepDoneFor, tasksDoneFor, withDoneFor } from "./done-for.ts"
import { lessonScore } from "./standing.ts"

const steps = ["check:a", "check:b", "check:c"]
const attempt = { attempts: 2, steps, doneFor: { "check:a": 1, "check:b": 2 } }

test("only the current attempt's tasks count as done for the learner", () => {
  expect(tasksDoneFor(attempt)).toEqual(["check:b"])
  expect([0, 1, 2, 3].map((position) => isStepDoneFor(attempt, position))).toEqual([false, true, false, false])
  expect(withDoneFor(attempt, "check:a")).toEqual({ "check:a": 2, "check:b": 2 })
})

test.each([
  [{ earned: { "check:a": "x" } }, { points: 1, pointsMax: 3, passed: false }],
  [
    { earned: { "check:a": "x" }, doneAt: 1 },
    { points: 1, pointsMax: 2, passed: false },
  ],
  [
    { earned: { "check:a": "x", "check:b": "x" }, doneAt: 1 },
    { points: 2, pointsMax: 2, passed: true },
  ],
])("a task that was done for the learner has no point until they earn it: %j", (more, score) => {
  const walk = { past: { 1: "done" } }
  expect(lessonScore({ ...attempt, walk, cluster: "x", ...more } as never)).toEqual(score)
})
