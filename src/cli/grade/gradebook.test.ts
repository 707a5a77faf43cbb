import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { beforeEach, expect, test } from "vitest"
import { row, sheetOf } from "../../worker/fixtures/gradebooks.ts"
import type { Column } from "../../worker/protocol/class-sheet.ts"
import { planGradebook, writeGradebook } from "./gradebook.ts"
import { flagText } from "./output.ts"

let folder = ""
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "orrery-gradebook-"))
  return () => rmSync(folder, { recursive: true })
})

const fixture = (name: string): string => readFileSync(`src/worker/fixtures/gradebooks/${name}.csv`, "utf8")
const input = (path: string): string => readFileSync(`e2e/inputs/${path}.csv`, "utf8")
const assignments: readonly Column[] = [
  { id: "probe", kind: "lesson", title: "Probe in time" },
  { id: "no-endpoints", kind: "drill", title: "Every connection is refused" },
]
type Flags = Parameters<typeof planGradebook>[1]

function fill(
  text: string,
  flags: Flags,
  students = ["Student Å 1"],
): ReturnType<typeof writeGradebook> & { text: string } {
  writeFileSync(join(folder, "grades.csv"), text)
  const plan = planGradebook(join(folder, "grades.csv"), flags, assignments, join(folder, "pairings.json"))
  const result = writeGradebook(plan, {
    ...sheetOf(students.map((name) => row(name, undefined, "probe"))),
    assignments,
  })
  return { ...result, text: readFileSync(plan.out, "utf8") }
}

function refusalOf(...args: Parameters<typeof fill>): string {
  try {
    fill(...args)
  } catch (error) {
    expect(error).toMatchObject({ exitCode: 2 })
    return (error as Error).message
  }
  throw new Error("the gradebook was filled in")
}

/** The flags that a message offers on its indented lines. */
function flagsIn(message: string): Flags {
  const flags: Record<string, string[]> = {}
  const offered = message.split("\n").filter((line) => line.startsWith("  --"))
  for (const [, flag = "", value = ""] of offered.join(" ").matchAll(/--([\w-]+) "([^"]*)"/g))
    (flags[flag] ??= []).push(value)
  return flags
}

test("if two columns fit, nothing is written until one is named", () => {
  const text = input("gradebooks/moodle-quiz-and-assignment")
  const { column = [] } = flagsIn(refusalOf(text, { "out-of": ["100"] }))
  expect(column).toEqual(["probe=Assignment: Probe in time (Real)", "probe=Quiz: Probe in time (Real)"])
  expect(flagsIn(refusalOf(text, { column: ["probe=Probe in time"] }))).toEqual({ column })
  expect(existsSync(join(folder, "grades-filled.csv"))).toBe(false)
  expect(fill(text, { column: column.slice(0, 1), "out-of": ["100"] }).text).toContain(",66.67,9.00,9.00,")
})

test("the report names the assignments that no column gets", () => {
  const { report } = fill("First name,Last name,probe (Real)\nStudent Å,1,-\n", { "out-of": ["3"] })
  expect(report).toMatch(/Without a column of their own: no-endpoints$/m)
})

test("columns with one heading are named by position, and the advice keeps the columns that were certain", () => {
  const text = "First name,Last name,probe (Real),probe (Real),Orrery total (Real)\nStudent Å,1,-,-,-\n"
  expect(flagsIn(refusalOf(text, {})).column).toEqual(["probe=#3", "probe=#4", "TOTAL=Orrery total (Real)"])
  expect(fill(text, { column: ["probe=#4"], "out-of": ["3"] }).text).toContain("1,-,2.00,-")
  expect(refusalOf(text, { column: ["probe=#4", "TOTAL=#4"] })).toContain("cannot get both")
})

test("a German gradebook is filled in with the flags that its refusal offers, also a second time", () => {
  const text = input("gradebooks/moodle-german")
  const flags = { ...flagsIn(refusalOf(text, { "out-of": ["10"] })), "out-of": ["10"] }
  expect(fill(text, flags).text).toBe(text.replaceAll('"', "").replace(";-;", ";6,67;"))
  expect(fill(text, flags, ["s1@example.edu"]).isComplete).toBe(true)
  writeFileSync(join(folder, "grades-filled.csv"), "my,notes\n1,2\n")
  expect(refusalOf(text, flags)).toContain("already exists")
})

test("a student is paired once, also for an export in another order, until that is undone", () => {
  const [text, students] = [input("graded-course/canvas"), ["Student Cc"]]
  const first = fill(text, {}, students)
  expect(first).toMatchObject({ isComplete: false, text })
  expect(flagsIn(first.report)).toEqual({ pair: ["Student Cc=Cc, Student Middle"] })
  expect(fill(text, flagsIn(first.report), students).isComplete).toBe(true)
  const later = text.replace(/("Aa.*\n)(.*\n)("Cc.*\n)/, "$3$2$1")
  expect(fill(later, {}, students)).toMatchObject({
    text: later.replace("cc@example.edu,A,,,,", "cc@example.edu,A,,,,40.00"),
    report: expect.stringContaining("  Student Cc: Cc, Student Middle (Canvas ID 13)"),
  })
  expect(fill(later, { unpair: ["student cc"] }, students).text).toBe(later)
  expect(fill(later, {}, students).isComplete).toBe(false)
})

test.each([
  [{ pair: ["Bo=Sam Lee"] }, '--pair "Bo=Canvas ID 12"\n  --pair "Bo=Canvas ID 13"'],
  [{ pair: ["Bo=Nobody"] }, 'no row of the gradebook has "Nobody"'],
  [{ pair: ["Bob=slee1"] }, '--pair "Bo=Canvas ID 12"'],
  [{ pair: ["Bo=12", "Al=slee1"] }, "already belongs to the work of Bo"],
  [{ pair: ["Bo"] }, "expected STUDENT=ROW"],
  [{ column: ["probe"] }, "expected ID=COLUMN"],
  [{ column: ["dns=Essay"] }, "the course has no assignment dns"],
  [{ column: ["probe=Essay", "total=#6"] }, "cannot get both probe and TOTAL"],
  [{ "out-of": ["0"] }, "expected a number above 0"],
  [{ unpair: ["Bo"] }, "is not paired by hand"],
])("%j is refused, and nothing is stored or written", (flags, advice) => {
  expect(refusalOf(fixture("canvas"), flags, ["Bo", "Al"])).toContain(advice)
  expect(["pairings.json", "grades-filled.csv"].filter((file) => existsSync(join(folder, file)))).toEqual([])
})

test("a damaged file of pairings is reported and kept", () => {
  writeFileSync(join(folder, "pairings.json"), "[{")
  expect(refusalOf(fixture("canvas"), { pair: ["Bo=12"] }, ["Bo"])).toContain("is not a list of pairings")
  expect(readFileSync(join(folder, "pairings.json"), "utf8")).toBe("[{")
})

test.each([
  ["O'Neil=Ada", `--pair "O'Neil=Ada"`],
  ["$(id)'s=Ada", `--pair '$(id)'"'"'s=Ada'`],
  ["-x=Ada", `--pair="-x=Ada"`],
])("the name in %s stays text in a shell", (value, flag) => expect(flagText("pair", value)).toBe(flag))

test.each([
  ["canvas", ["100"], 5],
  ["canvas", ["probe=7.5"], 7.5],
  ["moodle", ["100"], 100],
  ["moodle", ["probe=10", "100"], 10],
])("in a file from %s, --out-of %j gives the maximum %d", (name, maxima, pointsMax) => {
  const { report } = fill(fixture(name), { column: ["probe=Namespaces"], "out-of": maxima })
  expect(report).toContain(`probe, out of ${pointsMax}\n`)
})

test("a column without a maximum needs --out-of", () => {
  expect(refusalOf(fixture("moodle"), { column: ["probe=Namespaces"] })).toContain("cannot read the maximum grade")
})
