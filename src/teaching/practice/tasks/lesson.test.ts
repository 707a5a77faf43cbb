import { expect, test } from "vitest"
import { lessonOfTask } from "./lesson.ts"

const lessons = [
  { id: "first", exam: ["a"] },
  { id: "both", exam: ["a", "b"] },
  { id: "review", review: ["reviewed"] },
]

test.each([
  [{ id: "reviewed", lesson: "first", competencies: ["b"] }, "first"],
  [{ id: "other", lesson: "absent", competencies: ["a"] }, undefined],
  [{ id: "reviewed", competencies: ["a"] }, "review"],
  [{ id: "other", competencies: ["a", "b"] }, "both"],
  [{ id: "other", competencies: ["b", "c"] }, "both"],
  [{ id: "other", competencies: ["c", "a"] }, undefined],
])("the task %j has the lesson %s", (task, id) => expect(lessonOfTask(task as never, lessons)?.id).toBe(id))
