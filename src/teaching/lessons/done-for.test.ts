import { expect, test } from "vitest"
import { isStepDoneFor, tasksDoneFor, withDoneFor } from "./done-for.ts"

test("a task counts as done for the learner only in the attempt in which that happened", () => {
  const before = { attempts: 2, doneFor: { a: 1, b: 1 }, steps: ["a", "b", "c"] }
  const record = { ...before, doneFor: withDoneFor(before, "b") }
  expect(record.doneFor).toEqual({ a: 1, b: 2 })
  expect(tasksDoneFor(record)).toEqual(["b"])
  expect([0, 1, 2, 3].map((position) => isStepDoneFor(record, position))).toEqual([false, true, false, false])
})
