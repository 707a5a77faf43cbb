import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { assert } from "../../../../core/base/assert.ts"
import type { Account, ClassSheet, Column, StudentRow } from "../../../protocol/class-sheet.ts"
import { fillGradebook, sourceByName, totalSource, type FilledGradebook } from "./fill.ts"
import { readGradebook } from "./formats.ts"

const fixture = (name: string): string =>
  readFileSync(new URL(`../../../fixtures/gradebooks/${name}.csv`, import.meta.url), "utf8")
const canvas = fixture("canvas")
const assignments: readonly Column[] = [{ id: "spaces", kind: "lesson", title: "Namespaces" }]

/** A student with 2 of 3 points, and a total of 40%. */
function row(student: string, account?: Account): StudentRow {
  const none = { flags: [], notes: [] }
  const work = { assignment: "spaces", points: 2, pointsMax: 3, passed: false, run: undefined }
  return {
    student,
    account,
    files: [],
    total: 40,
    work: [{ ...work, ...none, steps: [], predictions: [], fingerprints: [] }],
    ...none,
  }
}

function fill(text: string, students: readonly StudentRow[], source?: string): FilledGradebook {
  const read = readGradebook(Buffer.from(text))
  assert(read.ok, "the gradebook can be read")
  const sheet: ClassSheet = { assignments, students, versions: [], stuck: [], wrongPredictions: [], unreadable: [] }
  const targets = read.value.columns.flatMap((column) => {
    const own = source ?? sourceByName(column, assignments)
    return own === undefined ? [] : [{ source: own, column, pointsMax: column.pointsMax ?? 100 }]
  })
  return fillGradebook(read.value, sheet, targets)
}

const onCanvas = (id: string): Account => ({ platform: "Canvas", name: "x", id })

test("Canvas's points are scaled to its columns, and every other cell stays as it is", () => {
  const { text, report } = fill(canvas, [row("zoe muller"), row("Anyone", onCanvas("12")), row("AONEIL")])
  expect(text).toBe(
    `\uFEFF${canvas}`
      .replace("17.50,,,", "17.50,3.33,20.00,")
      .replace("12.00,1.00,,", "12.00,3.33,20.00,")
      .replace("EX,EX,,", "EX,EX,20.00,"),
  )
  expect(report).toMatchObject({
    onlyInGradebook: ["Lee, Sam (row 6)", "Okafor, Chidi (row 8)"],
    replaced: ["Lee, Sam, Namespaces (102): 1.00 becomes 3.33"],
    kept: ["O'Neil, Ada, Namespaces (102): EX, instead of 3.33"],
  })
})

test("nobody gets points for a name that fits two rows, that two files have, or that another account has typed", () => {
  const students = [row("Sam Lee"), row("Ada O’Neil"), row("0010"), row("Chidi Okafor", onCanvas("99")), row("Bo")]
  expect(fill(canvas, students)).toMatchObject({
    text: `\uFEFF${canvas}`,
    report: {
      ambiguous: [
        "Sam Lee: Lee, Sam (row 5) or Lee, Sam (row 6)",
        "Ada O’Neil: O'Neil, Ada (row 7)",
        "0010: O'Neil, Ada (row 7)",
      ],
      onlyInSheet: ["x (Chidi Okafor)", "Bo"],
    },
  })
})

test("a file with semicolons, decimal commas and Windows line endings keeps them", () => {
  const head = "Student;ID;Section;Namespaces (1)\r\n    Points Possible;;;1.000,00\r\n"
  expect(fill(`${head}Lee, Sam;12;A;2,50\r\n`, [row("Sam Lee")]).text).toBe(`\uFEFF${head}Lee, Sam;12;A;666,67\r\n`)
})

test("a maximum that cannot be read is unknown, and an id that a spreadsheet has reformatted still matches", () => {
  const read = readGradebook(Buffer.from(canvas.replace("50.00", "#REF!").replace(",11,", ",11.0,")))
  assert(read.ok, "the gradebook can be read")
  expect(read.value.columns.map(({ pointsMax }) => pointsMax)).toEqual([20, 5, undefined])
  expect(read.value.students[0]?.accountId).toBe("11")
})

test("Moodle's export gets only its real grades, by the account's name or by an email address", () => {
  const account: Account = { platform: "Moodle", name: "Sam Lee", id: "7" }
  const { text } = fill(fixture("moodle"), [row("Ada O'Neil", account), row("Zoe@example.edu")])
  expect(text.split("\n").slice(1, 4)).toEqual([
    "Zoë,Müller,0007,,,zoe@example.edu,66.67,-,8.00,8.00,1799000000",
    "Sam,Lee,0008,,,sam@example.edu,66.67,-,-,-,1799000000",
    "Ada,O'Neil,0010,,,ada@example.edu,-,-,6.50,6.50,1799000000",
  ])
})

test("Moodle's worksheet finds an anonymous participant, and keeps a locked grade", () => {
  const account: Account = { platform: "Moodle", name: "Participant", id: "501", isAnonymous: true }
  const { text, report } = fill(fixture("moodle-worksheet"), [row("K-1", account), row("Sam Lee")], totalSource)
  expect(text).toContain('Submitted for grading,16.00,40.00,Yes,"Friday, 5 March 2027, 4:10 PM",-,"Said ""hello"""')
  expect(report.kept).toEqual(["Sam Lee, Grade: locked, instead of 16.00"])
})

test.each([
  [Buffer.from("name,points\nBo,1"), "not a gradebook"],
  [Buffer.from(canvas, "latin1"), "not in UTF-8"],
  [Buffer.from("PK\u0003\u0004"), "export the gradebook as CSV"],
  [Buffer.from(canvas.replace('"Müller, Zoë"', "Müller, Zoë")), "row 4 has more cells"],
  [Buffer.from("Student,ID,Section\nBo,1,A"), "no column for points"],
])("a file that cannot be filled in says why (%#)", (bytes, error) => {
  expect(readGradebook(bytes)).toMatchObject({ error: expect.stringContaining(error) })
})
