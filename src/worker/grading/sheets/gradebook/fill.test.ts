import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { assignments, gradebookOf, row, sheetOf } from "../../../fixtures/gradebooks.ts"
import type { Account, StudentRow } from "../../../protocol/class-sheet.ts"
import { fitColumns, totalSource } from "./columns.ts"
import { fillGradebook, type FilledGradebook } from "./fill.ts"
import { readGradebook, withStudentColumns } from "./formats.ts"

const fixture = (name: string): string => readFileSync(`src/worker/fixtures/gradebooks/${name}.csv`, "utf8")
const canvas = fixture("canvas")
const input = (name: string): string => readFileSync(`e2e/inputs/gradebooks/${name}.csv`, "utf8")

/** Fills in the columns whose names decide it, or else every column from one source. */
function fill(file: string | Buffer, students: readonly StudentRow[], source?: string): FilledGradebook {
  const gradebook = gradebookOf(file)
  const certain = fitColumns(gradebook, assignments).filter(({ isCertain }) => isCertain)
  const targets = gradebook.columns.flatMap((column) => {
    const own = source ?? certain.find((fit) => fit.column === column)?.sources[0]
    return own === undefined ? [] : [{ source: own, column, pointsMax: column.pointsMax ?? 100 }]
  })
  return fillGradebook(gradebook, sheetOf(students), targets, [])
}

const onCanvas = (id: string): Account => ({ platform: "Canvas", name: "x", id })

test("Canvas's points are scaled to its columns, and every other cell stays as it is", () => {
  const { text, report } = fill(canvas, [row("zoe muller"), row("Anyone", onCanvas("12")), row("AONEIL")])
  expect(text).toBe(
    canvas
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

const withCell = (cell: string): string =>
  `Student,ID,Section,Namespaces (1)\nPoints Possible,,,3\nSam Lee,12,A,${cell}\n`

test.each(["spaces", totalSource])("%s is written for work without points, but not for missing work", (source) => {
  const sam = { ...row("Sam Lee"), total: 0 }
  const work = sam.work.map((each) => ({ ...each, points: 0 }))
  expect(fill(withCell(""), [{ ...sam, work }], source)).toMatchObject({ text: withCell("0.00"), grades: 1 })
  expect(fill(withCell("1"), [{ ...sam, work: [], total: null }], source)).toMatchObject({
    text: withCell("1"),
    grades: 0,
  })
})

test.each([
  ["", "2.00", 0, 0],
  ["-", "2.00", 0, 0],
  ["2.0", "2.00", 0, 0],
  ["0", "2.00", 1, 0],
  ["ex", "ex", 0, 1],
  ["N/A", "N/A", 0, 1],
])("the cell %j becomes %j, with %i reported as replaced and %i as kept", (before, after, replaced, kept) => {
  const { text, report } = fill(withCell(before), [row("Sam Lee")])
  expect([text, report.replaced.length, report.kept.length]).toEqual([withCell(after), replaced, kept])
})

test("a student with two grades is counted and flagged once, and one without a row not at all", () => {
  const students = ["Zoe Muller", "Bo"].map((name) => ({ ...row(name), flags: ["edited"] }))
  expect(fill(canvas, students)).toMatchObject({ grades: 2, students: 1, report: { flagged: ["Zoe Muller"] } })
})

test("nobody gets points for a name that fits two rows, that two files have, or that another account has typed", () => {
  const students = [row("Sam Lee"), row("Ada O’Neil"), row("0010"), row("Chidi Okafor", onCanvas("99")), row("Bo")]
  expect(fill(canvas, students)).toMatchObject({
    text: canvas,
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
  expect(fill(`${head}Lee, Sam;12;A;2,50\r\n`, [row("Sam Lee")]).text).toBe(`${head}Lee, Sam;12;A;666,67\r\n`)
})

test("a maximum that cannot be read is unknown, and an id that a spreadsheet has reformatted still matches", () => {
  const read = gradebookOf(canvas.replace("50.00", "#REF!").replace(",11,", ",11.0,"))
  expect(read.columns.map(({ pointsMax }) => pointsMax)).toEqual([20, 5, undefined])
  expect(read.students[0]?.accountId).toBe("11")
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

test("a comment does not decide the number format", () => {
  const { text } = fill(input("moodle-comma-in-feedback"), [row("Student Å 1")], totalSource)
  expect(text).toContain('Submitted for grading,4.00,10.00,Yes,"Friday, 5 March 2027, 4:10 PM')
})

test.each([
  ["8,50", "8,5", "66,67"],
  ["8,50000", "-", "66,67"],
  ["-1,50", "-", "66,67"],
  ["8.50", "2,3", "66.67"],
  ["8,500", "-", "66.67"],
  ["8", "-", "66.67"],
])("beside the grades %s and %s, a grade is written as %s", (quiz, total, grade) => {
  const head = "First name;Last name;Department;Namespaces (Real);Quiz: A (Real);Course total (Real)\n"
  expect(fill(`${head}Sam;Lee;4,1;-;${quiz};${total}\n`, [row("Sam Lee")]).text).toContain(`;4,1;${grade};`)
})

test.each([
  ["1,000", "2.50", 1_000],
  ["1.000", "2,50", 1_000],
  ["1.000", "2.50", 1],
  ["1\u202F000,00", "", 1_000],
  ["5,00E+01", "", 50],
  ["1,000", "", undefined],
])("the maximum %s, beside the grade %j, is %s", (possible, grade, pointsMax) => {
  const text = `Student;ID;Section;A (1)\nPoints Possible;;;${possible}\nLee, Sam;1;A;${grade}\n`
  expect(gradebookOf(text).columns[0]?.pointsMax).toBe(pointsMax)
})

test("the file has a byte order mark only if it came with one", () => {
  const text = input("canvas-two-name-columns")
  const files = [text, `\uFEFF${text}`, Buffer.from(`\uFEFF${text}`, "utf16le")]
  expect(files.map((file) => fill(file, []).text)).toEqual([text, `\uFEFF${text}`, `\uFEFF${text}`])
})

test("what a spreadsheet added is left out, because Canvas would refuse it", () => {
  const text =
    "sep=\t\n\t\t\t\t\nStudent\tID\tSection\tNamespaces (1)\t\n\nPoints Possible\t\t\t3\t\nLee, Sam\t12\nLi, Bo\t13\n"
  expect(fill(text, [row("Sam Lee")])).toMatchObject({
    text: 'Student,ID,Section,Namespaces (1)\nPoints Possible,,,3\n"Lee, Sam",12,,2.00\n"Li, Bo",13,,\n',
    report: { importing: [expect.stringContaining("above the headings"), expect.stringContaining("not by tabs")] },
  })
})

test.each([
  ["ID,Student,Section,A (1)\n1,Bo,A,\n", "Canvas will refuse"],
  ["Student,ID,Section,A (1)\nBo,1,A,17٫5\n", "may not read numbers"],
  ["First name;Last name;A (Real)\nBo;Li;-\n", 'separator "semicolon"'],
  ['First name,Last name,A (Real)\nBo,Li,"1,50"\n', "only if its language uses them"],
])("the report says what the import of %j needs", (text, note) => {
  expect(fill(text, []).report.importing).toEqual([expect.stringContaining(note)])
})

test("a column is certain only if it alone fits one assignment alone", () => {
  const probe = { id: "probe", kind: "lesson", title: "Probe in time" } as const
  const certainty = (text: string, all: typeof assignments): readonly boolean[] =>
    fitColumns(gradebookOf(text), all).map(({ isCertain }) => isCertain)
  expect(certainty(input("moodle-quiz-and-assignment"), [probe])).toEqual([false, false])
  expect(certainty(input("canvas-two-name-columns"), [probe])).toEqual([true])
  expect(certainty(input("canvas-two-name-columns"), [probe, { ...probe, id: "retake" }])).toEqual([false])
  expect(certainty(input("moodle-german"), [probe])).toEqual([false])
})

test.each([
  ["Devoir\u00A0: Namespaces (Brut)", "French"],
  ["作业：Namespaces（实际）", "Chinese"],
])("the heading %s, in %s, is offered for its assignment", (heading) => {
  expect(fitColumns(gradebookOf(`a,b,${heading}\nBo,Li,-\n`), assignments)).toMatchObject([{ sources: ["spaces"] }])
})

test("in a German worksheet, a participant is found by their number, and never by a login that ends in it", () => {
  const text = "ID,Login,Bewertung\nTeilnehmer/in7,s8,\nTeilnehmer/in8,s7,\n"
  const gradebook = withStudentColumns(gradebookOf(text), { names: [], ids: [1, 0] })
  const targets = gradebook.columns.map((column) => ({ source: "spaces", column, pointsMax: 3 }))
  const account: Account = { platform: "Moodle", name: "Teilnehmer/in", id: "7", isAnonymous: true }
  expect(fillGradebook(gradebook, sheetOf([row("K", account)]), targets, []).text).toBe(text.replace("s8,", "s8,2.00"))
})

test("a Moodle column that is graded on a scale is not filled in without asking", () => {
  const withGrade = (grade: string) =>
    readGradebook(Buffer.from(`First name,Last name,Labs (Real),Essay (Real)\nSam,Lee,-,${grade}\nAda,Ng,-,-`))
  const assignments = ["Labs", "Essay"].map((title) => ({ id: title.toLowerCase(), kind: "lesson" as const, title }))
  for (const grade of ["3-Good", "1. Good", "Competent"]) {
    const read = withGrade(grade)
    expect(read.ok && fitColumns(read.value, assignments).map(({ isCertain }) => isCertain)).toEqual([true, false])
  }
  for (const date of ["07. Mai", "7-May", "Jul 50", "Mrz 25"])
    expect(withGrade(date)).toMatchObject({ error: expect.stringContaining("into a date") })
})

test("the grade of a Moodle scale is not mistaken for a date", () => {
  const text = fixture("moodle").replace("-,8.00", "-,3-Good").replace("-,6.50", "-,2-Fair")
  expect(fill(text, [row("Sam Lee")]).text).toContain("3-Good")
})

test.each([
  [Buffer.from("Dear class\nWelcome"), "not a gradebook"],
  [Buffer.from(canvas.replaceAll(/\P{ASCII}/gu, ""), "utf16le"), "not in UTF-8"],
  [Buffer.from(canvas.replace("12.00", "01.05.27")), 'row 5 has "01.05.27" under "Essay (101)"'],
  [Buffer.from(canvas.replace("12.00", "01. Mai")), "turned a grade into a date"],
  [Buffer.from(canvas, "latin1"), "not in UTF-8"],
  [Buffer.from("PK\u0003\u0004"), "export the gradebook as CSV"],
  [Buffer.from(canvas.replace('"Müller, Zoë"', "Müller, Zoë")), "row 4 has more cells"],
  [Buffer.from("Student,ID,Section\nBo,1,A"), "no column for points"],
])("a file that cannot be filled in says why (%#)", (bytes, error) => {
  expect(readGradebook(bytes)).toMatchObject({ error: expect.stringContaining(error) })
})

test.each(["spaces", totalSource])("the cell for %s is kept and reported if the work could not be graded", (source) => {
  const file = "Student,ID,Section,Namespaces (1)\nPoints Possible,,,3\nSam Lee,12,A,1\n"
  const sam = { ...row("Sam Lee", undefined, "other"), ungraded: ["spaces"], total: null }
  expect(fill(file, [sam], source)).toMatchObject({ text: file, report: { ungraded: ["Sam Lee, Namespaces (1)"] } })
})
