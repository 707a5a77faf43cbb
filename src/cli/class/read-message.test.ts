import { expect, onTestFinished, test, vi } from "vitest"
import { RateLimit } from "./rate-limit.ts"
import { readBoardMessage, readJoinRequest, readStudentMessage } from "./read-message.ts"

test.each([
  [
    { classCode: "C", name: " Ann\n\u001b\u202eB  Lee " },
    { classCode: "C", name: "Ann B Lee" },
  ],
  [{ classCode: "C", name: "\u2066 " }, undefined],
  [{ classCode: "C", name: "a".repeat(101) }, undefined],
  [{ name: "Ann" }, undefined],
  [{ code: "P" }, { code: "P" }],
])("joining needs a personal code, or the class's code and a printable name (%#)", (request, read) => {
  expect(readJoinRequest(JSON.stringify(request))).toEqual(read)
})

const place = { assignment: "pods", cluster: "a", step: "", isDone: false, since: 0, openedAt: 0 }

test.each([
  ["600 characters of feedback", true, { place: { ...place, failure: "x".repeat(600) } }, 0],
  ["601 characters of feedback", false, { place: { ...place, failure: "x".repeat(601) } }, 0],
  ["a fraction of a point", true, { scores: { a: { points: 0.5, pointsMax: 1, passed: false } } }, 0],
  ["a negative time", false, { handRaisedAt: -1 }, 0],
  ["the id __proto__", false, { answers: { ["__proto__"]: {} } }, 0],
  ["100,000 characters", true, {}, 100_000],
  ["100,001 characters", false, {}, 100_001],
])("a report with %s is read: %s", (_, isRead, fields, length) => {
  const message = { type: "report", now: 1, report: { scores: {}, answers: {}, ...fields } }
  expect(readStudentMessage(JSON.stringify(message).padEnd(length))).toEqual(isRead ? message : undefined)
})

const cluster = (id: string, length = 1) => ({ id, saved: { branches: Array.from({ length }, () => ({})) } })

test.each([
  ["20 branches", true, [cluster("a"), cluster("b", 20)]],
  ["21 branches", false, [cluster("a"), cluster("b", 21)]],
  ["one cluster twice", false, [cluster("a"), cluster("a")]],
])("work with %s can be stored: %s", (_, isStored, clusters) => {
  const file = { kind: "OrreryHandIn", version: 1, student: "Ann", lessons: {}, clusters }
  expect(readStudentMessage(JSON.stringify({ type: "work", file, isLast: true }))).toMatchObject({
    work: isStored ? { clusters } : undefined,
    isLast: true,
    hasOversized: false,
  })
})

test("the board can only lower a hand or remove a student", () => {
  const read = (type: string) => readBoardMessage(JSON.stringify({ type, student: "a" }))?.type
  expect(["lowerHand", "remove", "rename"].map(read)).toEqual(["lowerHand", "remove", undefined])
})

test("each sender has their own limit, which starts again every minute", () => {
  const now = vi.spyOn(performance, "now").mockReturnValue(0)
  onTestFinished(() => now.mockRestore())
  const limit = new RateLimit(2)
  for (const start of [0, 60_000]) {
    now.mockReturnValue(start)
    expect(["a", "a", "a", "b"].map((key) => limit.allows(key))).toEqual([true, true, false, true])
    now.mockReturnValue(start + 59_999)
    expect(limit.allows("a")).toBe(false)
  }
})
