import { expect, test } from "vitest"
import {
  caseOfRecap,
  recapAfterCase,
  recapKey,
  daysUntil,
  dueRecap,
  firstRecap,
  nextRecap,
  type Recap,
  nextReviewTask,
  wholeLesson,
  withTaskReviews,
} from "./recap.ts"

const day = 86_400_000

test("repeats a question after 1, 3, 7 and 21 days, and the next day after a wrong answer", () => {
  let recap: Recap | undefined = firstRecap("silent-node", "noticed", 0)
  let now = 0
  const waits: number[] = []
  while (recap) {
    waits.push(daysUntil(recap, now))
    expect(dueRecap([recap], recap.dueAt - 1)).toBeUndefined()
    expect(dueRecap([recap], recap.dueAt)).toBe(recap)
    now = recap.dueAt
    recap = nextRecap(recap, true, now)
  }
  expect(waits).toEqual([1, 3, 7, 21])
  expect(nextRecap({ ...firstRecap("a", "b", 0), remembered: 3 }, false, 50 * day)).toMatchObject({
    remembered: 0,
    dueAt: 51 * day,
  })
})

test("asks the longest overdue question first", () => {
  const [late, later] = [firstRecap("a", "late", 0), firstRecap("a", "later", day)]
  expect(dueRecap([later, late], 5 * day)).toBe(late)
})

test("a lesson with tasks has one review, which attempts at those tasks reschedule", () => {
  const recaps = [firstRecap("pods", "one", 0), firstRecap("pods", "two", 0), firstRecap("own", "one", 0)]
  const after = (...attempts: readonly (readonly [task: string, day: number, passed: boolean])[]) =>
    withTaskReviews(
      recaps,
      (lesson) => (lesson === "pods" ? ["a", "b"] : []),
      attempts.map(([task, at, passed]) => ({ task, passed, endedAt: at * day })),
    ).map(({ prediction, dueAt }) => [prediction, dueAt / day])
  expect(after()).toEqual([
    [wholeLesson, 1],
    ["one", 1],
  ])
  expect(after(["a", 0.5, true], ["other", 2, true])).toEqual(after())
  expect(after(["a", 2, true])[0]).toEqual([wholeLesson, 5])
  expect(after(["a", 2, true], ["b", 5, false])[0]).toEqual([wholeLesson, 6])
  expect(after(["a", 1, true], ["b", 4, true], ["a", 11, true], ["b", 32, true])).toEqual([["one", 1]])
})

test("reviews take a lesson's tasks in turn", () => {
  const attempts = [{ task: "a", passed: true, endedAt: 1 }]
  expect(nextReviewTask(["a", "b"], attempts)).toBe("b")
  expect(nextReviewTask(["a", "b"], [...attempts, { task: "b", passed: false, endedAt: 2 }])).toBe("a")
})

test("each review asks another case, whether the last answer was right or wrong", () => {
  const first = recapAfterCase("services", true, 0)!
  const reviews = [first, nextRecap(first, true, 0)!, nextRecap(first, false, 0)!]
  expect(reviews.map((each) => [caseOfRecap(each, ["a", "b", "c"]), daysUntil(each, 0)])).toEqual([
    ["b", 3],
    ["c", 7],
    ["c", 1],
  ])
  expect(new Set(reviews.map(recapKey)).size).toBe(1)
})

test("a lesson's case is reviewed besides its task", () => {
  const recaps = [recapAfterCase("services", true, 0)!, firstRecap("services", wholeLesson, 5 * day)]
  expect(withTaskReviews(recaps, () => ["service-repair"], [])).toEqual(recaps)
})
