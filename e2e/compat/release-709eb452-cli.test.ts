import { mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, expect, test } from "vitest"
import { courseCommand } from "../../src/cli/commands/course.ts"
import { gradeCommand } from "../../src/cli/commands/grade.ts"
import { incidentCommand } from "../../src/cli/commands/incident.ts"
import { scenarioCommand } from "../../src/cli/commands/scenario.ts"
import { tasksCommand } from "../../src/cli/commands/tasks.ts"
import { expectFields, firstRowOf, run } from "./cli-output.ts"
import { fixture, fixturePath } from "./release-709eb452.ts"

const out = mkdtempSync(join(tmpdir(), "orrery-compat-"))
afterAll(() => rmSync(out, { recursive: true }))

const course = fixturePath("course")
const released = (file: string) => JSON.parse(fixture(`cli/${file}`))

test.each([
  ["incident.json", incidentCommand, ["--level", "2", "--seed", "90210"]],
  ["tasks.json", tasksCommand, ["--exam", "cka", "--seed", "4711"]],
])("cli/%s: a seed of edition 2 draws the same @slow", async (file, command, flags) => {
  const { output } = await run(command, ...flags, "--edition", "2", "--out", out, "--json")
  expect(JSON.parse(output)).toMatchObject(released(file))
})

test("cli/draw.txt: each name keeps its draws @slow", async () => {
  const { output } = await run(courseCommand, "draw", course, "Student Å 1", "Student 2")
  expect(output).toBe(fixture("cli/draw.txt").trimEnd())
})

test("cli/run.json: the drill with a past keeps its verdict and points @slow", async () => {
  const [drill, solution] = [join(course, "drills/release.yaml"), join(course, "drills/release.solution.yaml")]
  expectFields(await run(scenarioCommand, "run", drill, "--with", solution, "--json"), released("run.json"))
})

test("results/student.hand-in.json keeps its points and total, although it quotes a commit id @slow", async () => {
  const expected = released("class.json")
  const [file, csv] = [fixturePath("results/student.hand-in.json"), join(out, "class.csv")]
  const graded = await run(gradeCommand, file, "--course", course, "--json", "--out", csv)
  expectFields(graded, expected)
  const late = { isLate: true, notes: expect.arrayContaining([expect.stringContaining("due date")]) }
  expect(JSON.parse(graded.output)).toMatchObject({
    assignments: expected.assignments,
    students: [{ total: 62.5, flags: [], work: [{ flags: [] }, { flags: [], ...late }, { flags: [] }, { flags: [] }] }],
    stuck: expected.stuck,
    wrongPredictions: expected.wrongPredictions,
  })
  expect(firstRowOf(readFileSync(csv, "utf8"))).toMatchObject({
    ...firstRowOf(fixture("cli/class.csv")),
    notes: expect.any(String),
  })
})
