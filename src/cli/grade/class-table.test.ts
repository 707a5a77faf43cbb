import { expect, test } from "vitest"
import { outOfTen, studentRow, verifiedWork } from "../../worker/fixtures/written-work.ts"
import type { ClassSheet, VerifiedWork } from "../../worker/protocol/class-sheet.ts"
import { classTable } from "./class-table.ts"

const linesOf = (fields: Partial<ClassSheet>): readonly string[] =>
  classTable({
    assignments: ["quiz", "dns"].map((id) => ({ id, kind: "drill", title: "" })),
    students: [],
    versions: [],
    stuck: [],
    wrongPredictions: [],
    unreadable: [],
    ...fields,
  }).split("\n")

test("the table aligns its columns, shows missing work as a dash, and prints no control characters", () => {
  const students = [
    studentRow("Ann\u001bMiller", [verifiedWork(10)], { total: 50 }),
    studentRow("Bob", [verifiedWork(1, { flags: ["a copy"] })], { total: 5 }),
  ]
  expect(linesOf({ students })).toEqual([
    "STUDENT      STATUS    PASSED   QUIZ     DNS   TOTAL",
    "Ann Miller   ok        1/2      10/10    -     50%",
    "Bob          flagged   0/2      1/10 !   -     5%",
    "",
    "Flagged (!):",
    "  Bob: quiz: a copy",
  ])
})

test.each<[Partial<VerifiedWork>, string]>([
  [{ earlier: { version: "", ...outOfTen(9) } }, "5/10 saw 9/10"],
  [{ earlier: { version: "", ...outOfTen(5) } }, "5/10"],
  [{ timeFactor: 1.5, isLate: true }, "5/10 extra time x1.5 late"],
  [{ diagnosed: false }, "5/10 not diagnosed"],
])("work with %j reads %s", (fields, cell) => {
  expect(linesOf({ students: [studentRow("Ann", [verifiedWork(5, fields)])] })[1]?.split(/ {3,}/)[3]).toBe(cell)
})

test.each([
  [10, "0, 1, 2, 3, 4, 5, 6, 7, 8, 9"],
  [11, "11 students"],
])("a note for %i students is printed once", (length, who) => {
  const students = Array.from({ length }, (_, i) => studentRow(String(i), [], { notes: ["a note"] }))
  expect(linesOf({ students }).slice(-2)).toEqual(["Notes:", `  ${who}: a note`])
})

test("the lists name unread files, earlier versions, and at most ten steps and predictions", () => {
  const times = <T>(length: number, item: T): T[] => Array.from({ length }, () => item)
  const assignment = "dns"
  const lines = linesOf({
    unreadable: [{ file: "a.zip", error: "damaged" }],
    versions: [{ assignment, id: "dns@1", students: 15, sawMore: 14, isAccepted: true }],
    stuck: times(11, { assignment, step: "", title: "Fix it", reached: 5, stuck: 3, tookHint: 1 }),
    wrongPredictions: times(11, {
      assignment,
      prediction: "",
      question: "Why?",
      answer: "TTL",
      students: 2,
      answered: 4,
    }),
  })
  expect(lines.filter((line) => line.startsWith(" "))).toEqual([
    "  a.zip: damaged",
    "  dns@1   14 of 15 saw a better result than your version gives; accepted",
    ...times(10, "  3 of 5, 1 with a hint   dns: Fix it"),
    ...times(10, '  2 of 4   dns: Why? "TTL"'),
  ])
})
