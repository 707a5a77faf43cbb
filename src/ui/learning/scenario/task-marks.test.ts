import { beforeEach, expect, test } from "vitest"
import { storage } from "../../platform/storage.ts"
import { markTasks, readTaskMarks } from "./task-marks.ts"

beforeEach(() => void storage.setItem("task-marks", "[]"))

test("flags and the open task are stored for each cluster", () => {
  markTasks("first", { flagged: ["dns"] })
  markTasks("second", { open: "helm" })
  markTasks("first", { open: "join" })
  expect(Object.fromEntries(readTaskMarks())).toEqual({
    first: { flagged: ["dns"], open: "join" },
    second: { flagged: [], open: "helm" },
  })
})

test("only the ten exams marked last are kept", () => {
  for (let i = 0; i < 10; i++) markTasks(`exam-${i}`, { open: "a" })
  markTasks("exam-0", { open: "b" })
  markTasks("exam-10", { open: "a" })
  expect([...readTaskMarks().keys()]).toEqual([2, 3, 4, 5, 6, 7, 8, 9, 0, 10].map((i) => `exam-${i}`))
})

test.each(["{", "null", '{"a": 1}', '[1, null, {"cluster": "a", "flagged": 3}]'])("ignores the stored %s", (text) => {
  storage.setItem("task-marks", text)
  expect(readTaskMarks().size).toBe(0)
})
