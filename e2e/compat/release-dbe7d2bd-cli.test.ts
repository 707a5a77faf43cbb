import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, afterEach, expect, test, vi } from "vitest"
import { buildCommand } from "../../src/cli/commands/build.ts"
import { courseCommand } from "../../src/cli/commands/course.ts"
import { experimentCommand } from "../../src/cli/commands/experiment.ts"
import { gradeCommand } from "../../src/cli/commands/grade.ts"
import { lessonCommand } from "../../src/cli/commands/lesson.ts"
import { cellsOf, expectFields, expectHistory, firstRowOf, run } from "./cli-output.ts"
import { fixture, fixturePath } from "./release-dbe7d2bd.ts"

const out = mkdtempSync(join(tmpdir(), "orrery-compat-"))
afterAll(() => rmSync(out, { recursive: true }))
afterEach(() => vi.unstubAllEnvs())

const course = fixturePath("course")
const results = fixturePath("results")
const rush = join(course, "10-rush/rush.yaml")
const released = (file: string) => JSON.parse(fixture(`cli/${file}`))

test("cli/draw.txt: each name keeps its draws @slow", async () => {
  const { output } = await run(courseCommand, "draw", course, "Student Ö 2", "Student 3")
  expect(output).toBe(fixture("cli/draw.txt").trimEnd())
})

test("cli/experiment.json keeps its fields, its lanes and its verdict @slow", async () => {
  const ran = await run(experimentCommand, "run", rush, "--set", "tries=4", "--set", "replicas=3", "--json")
  const { history, ...expected } = released("experiment.json")
  expectFields(ran, expected)
  expect(JSON.parse(ran.output)).toMatchObject({
    values: expected.values,
    readouts: [{}, {}, { isAtLeast: true }],
    goals: [{ isMet: true }],
  })
  expectHistory(JSON.parse(ran.output).history, history)
})

test.each([
  ["the first run misses", [], false],
  ["tries=6 meets", ["--set", "tries=6"], true],
])("course/: %s the experiment's goal @slow", async (_, flags, isMet) => {
  const { output } = await run(experimentCommand, "run", rush, ...flags, "--json")
  expect(JSON.parse(output)).toMatchObject({ status: "done", goals: [{ isMet }] })
})

test("course/: both cases and both assertions hold @slow", async () => {
  const flags = ["--only", "cases", "--only", "solve.txt", "--seeds", "1"]
  const { code, output } = await run(lessonCommand, "check", join(course, "10-rush"), ...flags)
  for (const checked of ["bakery", "ferry", "solve.txt"]) expect(output).toContain(checked)
  expect(code).toBe(0)
})

test("cli/class.json: the hand-in file keeps its points, its hint and its diagnosis @slow", async () => {
  const csv = join(out, "class.csv")
  const graded = await run(gradeCommand, results, "--course", course, "--json", "--out", csv)
  expectFields(graded, released("class.json"))
  expect(JSON.parse(graded.output).students).toMatchObject([
    {
      total: 88.6,
      flags: [],
      work: [
        { flags: [], steps: [{ id: "tries", passed: true }, {}] },
        { flags: [], predictions: [{ id: "ports", isWrong: false }] },
        { flags: [], hintCost: 3, notes: expect.arrayContaining([expect.stringContaining("whole cluster")]) },
        { flags: [], diagnosed: true },
        { flags: [] },
      ],
    },
  ])
  expect(firstRowOf(readFileSync(csv, "utf8"))).toMatchObject({
    ...firstRowOf(fixture("cli/class.csv")),
    notes: expect.any(String),
  })
})

test.each([
  ["--pair", undefined, ["--pair", "Student Ö 2=o2@example.edu"]],
  ["the pairing in data/", fixturePath("data"), []],
])("gradebooks/moodle-de.csv is filled with the same cells, given %s @slow", async (_, data, pair) => {
  const folder = mkdtempSync(join(out, "gradebook-"))
  if (data !== undefined) cpSync(data, folder, { recursive: true })
  vi.stubEnv("XDG_DATA_HOME", folder)
  const gradebook = join(folder, "moodle-de.csv")
  cpSync(fixturePath("gradebooks/moodle-de.csv"), gradebook)
  const flags = [
    ["--gradebook", gradebook, "--out-of", "10", ...pair],
    ["--name-column", "Vorname", "--name-column", "Nachname", "--id-column", "E-Mail-Adresse"],
    ["--column", "midterm=#7", "--column", "rush=Aufgabe: Try again (Punkte)", "--column", "TOTAL=#8"],
  ].flat()
  const { code } = await run(gradeCommand, results, "--course", course, ...flags)
  const expected = cellsOf(fixturePath("gradebooks/moodle-de-filled.csv"), ";")
  expect(cellsOf(join(folder, "moodle-de-filled.csv"), ";")).toEqual(expected)
  expect(code).toBe(0)
})

test.each(["rush.json", "rush.html"])("experiment preview writes over pages/%s @long", async (name) => {
  const file = join(out, name)
  cpSync(fixturePath(`pages/${name}`), file)
  const { code, output } = await run(experimentCommand, "preview", fixturePath("pages/rush.yaml"), "--out", file)
  expect(output).toContain(`Wrote ${file}`)
  expect(code).toBe(0)
})

test("course/ passes its checks, and builds as a site with a sitemap @long", async () => {
  expect((await run(courseCommand, "check", course, "--only", "rush", "--only", "port")).code).toBe(0)
  const flags = ["--lessons", course, "--url", "https://example.com/spring/", "--out", join(out, "site")]
  expect((await run(buildCommand, ...flags)).code).toBe(0)
  expect(existsSync(join(out, "site/sitemap.xml"))).toBe(true)
})
