import { expect, test } from "vitest"
import type { LessonRecord } from "../../lessons/progress.ts"
import { coverageOf, lessonToContinue, matches, pickDrill } from "./overview.ts"

const lessons = Object.entries({ pods: ["D1.3"], dns: ["A3.6", "K2.1"], services: ["K2.1"] }).map(([id, exam]) => ({
  id,
  exam,
  folder: id,
  title: id,
  minutes: 5,
  needs: [],
}))
const opened = (openedAt: number, doneAt?: number): LessonRecord => ({ openedAt, doneAt }) as LessonRecord

test("Continue offers the latest lesson, then the next unfinished one", () => {
  expect(lessonToContinue(lessons, {})?.id).toBe("pods")
  expect(lessonToContinue(lessons, { pods: opened(1), dns: opened(2) })?.id).toBe("dns")
  expect(lessonToContinue(lessons, { pods: opened(1), dns: opened(2, 3) })?.id).toBe("services")
  expect(lessonToContinue(lessons, { services: opened(2, 3) })?.id).toBe("pods")
})

test.each([
  ["cka", "dns"],
  ["CKAD", "pods"],
  [" networking  SERV", "services"],
  ["K2.1", "dns,services"],
])("a search for %j finds %s", (query, found) => {
  expect(
    lessons
      .filter((lesson) => matches(lesson, query))
      .map(({ id }) => id)
      .join(),
  ).toBe(found)
})

test("a competency is completed when all its lessons are", () => {
  const all = ["KCNA", "CKAD", "CKA"].flatMap((exam) => coverageOf(exam, lessons, { dns: opened(1, 2) }))
  expect(all).toHaveLength(64)
  expect(all.filter(({ state }) => state !== "uncovered").map(({ name, state }) => `${name}: ${state}`)).toEqual([
    "Networking: covered",
    "Multi-container Pods: covered",
    "CoreDNS: completed",
  ])
})

test("a random drill is one not passed yet, while there is one", () => {
  const drills = ["a", "b"].map((name) => ({ name, path: name, file: name, title: name, description: "", minutes: 0 }))
  const passed = { passed: true, points: 1, pointsMax: 1, endedAt: 1 }
  expect(pickDrill(drills, { a: passed }, 0)?.name).toBe("b")
  expect(pickDrill(drills, { a: passed, b: passed }, 0)?.name).toBe("a")
})
