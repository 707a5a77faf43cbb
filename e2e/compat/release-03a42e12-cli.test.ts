import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, expect, test } from "vitest"
import { buildCommand } from "../../src/cli/commands/build.ts"
import { courseCommand } from "../../src/cli/commands/course.ts"
import { experimentCommand } from "../../src/cli/commands/experiment.ts"
import { gradeCommand } from "../../src/cli/commands/grade.ts"
import { scenarioCommand } from "../../src/cli/commands/scenario.ts"
import { cellsOf, expectFields, expectHistory, firstRowOf, run } from "./cli-output.ts"
import { fixture, fixturePath } from "./release-03a42e12.ts"

const out = mkdtempSync(join(tmpdir(), "orrery-compat-"))
afterAll(() => rmSync(out, { recursive: true }))

const course = fixturePath("course")
const handIn = fixturePath("results/student.hand-in.json")
const period = join(course, "10-probe/period.yaml")
const released = (file: string) => JSON.parse(fixture(`cli/${file}`))

test("cli/draw.txt: each name keeps its draws @slow", async () => {
  const { output } = await run(courseCommand, "draw", course, "Student Å 1", "Student 2")
  expect(output).toBe(fixture("cli/draw.txt").trimEnd())
})

test("cli/run.json: the drill keeps its verdict, points and history @slow", async () => {
  const [drill, solution] = [join(course, "drills/port.yaml"), join(course, "drills/port.solution.yaml")]
  const ran = await run(scenarioCommand, "run", drill, "--with", solution, "--json")
  const expected = released("run.json")
  const { history, ...verdict } = expected.verdicts[0]
  expectFields(ran, { ...expected, verdicts: [verdict] })
  expectHistory(JSON.parse(ran.output).verdicts[0].history, history)
})

test("cli/experiment.json: period=2 meets the goal, which the first run misses @slow", async () => {
  const ran = await run(experimentCommand, "run", period, "--set", "period=2", "--set", "spare=true", "--json")
  const { history, ...expected } = released("experiment.json")
  expectFields(ran, expected)
  expect(JSON.parse(ran.output)).toMatchObject({ values: expected.values, goals: [{ isMet: true }] })
  expectHistory(JSON.parse(ran.output).history, history)
  const first = await run(experimentCommand, "run", period, "--json")
  expect(JSON.parse(first.output).goals).toMatchObject([{ isMet: false }])
})

test("cli/class.json: the class's folder keeps its points, attempts and extra time @slow", async () => {
  const csv = join(out, "class.csv")
  const graded = await run(gradeCommand, fixturePath("class"), "--course", course, "--json", "--out", csv)
  expectFields(graded, released("class.json"))
  expect(JSON.parse(graded.output).students).toMatchObject([
    {
      total: 77.6,
      flags: [],
      work: [
        { flags: [], steps: [{ id: "period", passed: true }, {}, {}], predictions: [{ isWrong: true }] },
        { flags: [], diagnosed: true, timeFactor: 1.5, attempt: { number: 2 } },
        { flags: [], diagnosed: false, timeFactor: 1.5 },
        { flags: [], timeFactor: 1.5, attempt: { number: 1 } },
      ],
    },
  ])
  expect(firstRowOf(readFileSync(csv, "utf8"))).toMatchObject({
    ...firstRowOf(fixture("cli/class.csv")),
    notes: expect.any(String),
  })
})

test("results/student.hand-in.json has a total of 83.3 if the best attempt counts @slow", async () => {
  const edited = join(out, "best")
  cpSync(course, edited, { recursive: true })
  writeFileSync(join(edited, "index.yaml"), fixture("course/index.yaml").replace("counts: last", "counts: best"))
  const { output } = await run(gradeCommand, handIn, "--course", edited, "--json")
  expect(JSON.parse(output).students).toMatchObject([{ student: "Student Å 1", total: 83.3, flags: [] }])
})

test("results/midterm.json is the first attempt at the course's exam, with extra time @slow", async () => {
  const { output } = await run(gradeCommand, fixturePath("results/midterm.json"), "--course", course, "--json")
  expect(JSON.parse(output).students).toMatchObject([
    { flags: [], work: [{ points: 5, pointsMax: 10, timeFactor: 1.5, attempt: { number: 1 }, flags: [] }] },
  ])
})

test.each([
  ["canvas", ",", []],
  ["moodle", ";", ["--column", "midterm=Midterm test", "--out-of", "25"]],
])("gradebooks/%s.csv is filled with the same cells @slow", async (name, delimiter, flags) => {
  const gradebook = join(out, `${name}.csv`)
  cpSync(fixturePath(`gradebooks/${name}.csv`), gradebook)
  const { code } = await run(gradeCommand, fixturePath("class"), "--course", course, "--gradebook", gradebook, ...flags)
  const expected = cellsOf(fixturePath(`gradebooks/${name}-filled.csv`), delimiter)
  expect(cellsOf(join(out, `${name}-filled.csv`), delimiter)).toEqual(expected)
  expect(code).toBe(0)
})

test("course/ passes its checks, and builds as a site @long", async () => {
  expect((await run(courseCommand, "check", course, "--only", "probe", "--only", "port")).code).toBe(0)
  expect((await run(buildCommand, "--lessons", course, "--out", join(out, "site"))).code).toBe(0)
})
