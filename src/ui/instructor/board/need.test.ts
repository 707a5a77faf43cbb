import { expect, it } from "vitest"
import type { BoardStudent, Place } from "../../../worker/protocol/live-class.ts"
import { byNeed, mistakeKey, stuckGroups } from "./need.ts"

const minute = 60_000
const now = 100 * minute

function student(
  name: string,
  place: Partial<Place> | undefined,
  { hand = false, isOnline = true } = {},
): BoardStudent {
  const usual = { assignment: "services", cluster: name, step: "check:api", isDone: false, since: now, openedAt: 0 }
  const report = {
    place: place && { ...usual, ...place },
    handRaisedAt: hand ? now : undefined,
    scores: {},
    answers: {},
  }
  return { id: name, name, code: "", isOnline, storedAt: undefined, refusal: undefined, report }
}

const students = [
  student("offline", { failure: "No endpoints" }, { isOnline: false, hand: true }),
  student("done", { isDone: true, since: 0 }),
  student("in a long drill", { assignment: "outage", step: "", since: 0 }),
  student("slow", { since: now - 6 * minute }),
  student("failed", { failure: "Pod web-7d4b9c6f5x-x2k9p is not ready" }),
  student("failed earlier", { failure: "Pod web-5c8d7b9f6z-qq4zt is not ready", since: now - minute }),
  student("on another step", { failure: "No endpoints", step: "check:carts" }),
  student("hand", undefined, { hand: true }),
]

it("lists those who need help first, and the longest wait before a shorter one", () => {
  expect(byNeed(students, now).map(({ name }) => name)).toEqual([
    "hand",
    "failed earlier",
    "failed",
    "on another step",
    "slow",
    "in a long drill",
    "done",
    "offline",
  ])
})

it("groups students by step, and then by mistake", () => {
  const groups = stuckGroups(students, now)
  expect(groups.map(({ mistakes }) => mistakes.map((each) => each.students.map(({ name }) => name)))).toEqual([
    [["failed earlier", "failed"], ["slow"]],
    [["hand"]],
    [["on another step"]],
  ])
})

it.each([
  ["13 of 60 requests failed after 1m20s", "7 of 58 requests failed after 2m5s", true],
  ["10.244.1.3 refused at 12:01:07", "10.244.2.17 refused at 12:03:44", true],
  ["The port is 8080", "The port is 80", false],
  ["There are 3 Pods", "There are 5 Pods", false],
  ["It selects app=web-green", "It selects app=web-black", false],
])("%s and %s are the same mistake: %s", (one, other, isSame) => {
  expect(mistakeKey(one) === mistakeKey(other)).toBe(isSame)
})
