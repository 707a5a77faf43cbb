// @long
import { mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, expect, test } from "vitest"
import { courseCommand } from "../../src/cli/commands/course.ts"
import { gradeCommand } from "../../src/cli/commands/grade.ts"
import { incidentCommand } from "../../src/cli/commands/incident.ts"
import { scenarioCommand } from "../../src/cli/commands/scenario.ts"
import { tasksCommand } from "../../src/cli/commands/tasks.ts"
import { testCommand } from "../../src/cli/commands/test.ts"
import { expectFields, firstRowOf, run } from "./cli-output.ts"
import { fixture, fixturePath } from "./release-0472ffac.ts"

const out = mkdtempSync(join(tmpdir(), "orrery-compat-"))
afterAll(() => rmSync(out, { recursive: true }))

const course = fixturePath("course")
const released = (file: string) => JSON.parse(fixture(`cli/${file}`))

test.each([
  ["incident.json", incidentCommand, ["--level", "3"]],
  ["tasks.json", tasksCommand, ["--exam", "cka"]],
])("cli/%s: without --edition, a seed draws the same", async (file, command, flags) => {
  const { output } = await run(command, ...flags, "--seed", "4711", "--out", out, "--json")
  expect(JSON.parse(output)).toMatchObject(released(file))
})

test("cli/draw.txt: each name keeps its draws", async () => {
  const { output } = await run(courseCommand, "draw", course, "Student Å 1", "Student 2")
  expect(output).toBe(fixture("cli/draw.txt").trimEnd())
})

test.each([
  ["incident", "incident-a1-996311088"],
  ["practice", "practice-a7_pod-pending_rollback"],
])("results/%s.json keeps its verdict and points against %s", async (name, code) => {
  const graded = await run(scenarioCommand, "grade", code, fixturePath(`results/${name}.json`), "--json")
  expectFields(graded, released(`grade-${name}.json`))
})

test("cli/test.json: every field keeps its type", async () => {
  const manifest = join(course, "10-launch/start/web.yaml")
  expectFields(await run(testCommand, manifest, "--seeds", "1", "--only", "drain", "--json"), released("test.json"))
})

test("results/student.hand-in.json keeps its points, and gains the one for the requirement that it met", async () => {
  const expected = released("class.json")
  const launch = expected.students[0].work[1]
  launch.points = 1
  launch.steps[1].passed = true
  expected.stuck = expected.stuck.filter(({ step }: { step: string }) => step !== "noted")

  const csv = join(out, "class.csv")
  const graded = await run(
    gradeCommand,
    fixturePath("results/student.hand-in.json"),
    "--course",
    course,
    "--json",
    "--out",
    csv,
  )
  expectFields(graded, expected)
  expect(JSON.parse(graded.output)).toMatchObject({
    stuck: expected.stuck,
    wrongPredictions: expected.wrongPredictions,
  })
  expect(firstRowOf(readFileSync(csv, "utf8"))).toMatchObject({
    ...firstRowOf(fixture("cli/class.csv")),
    "launch:points": "1",
    notes: expect.any(String),
  })
})

test("results/midterm.json is graded as the course's exam", async () => {
  const { output } = await run(gradeCommand, fixturePath("results/midterm.json"), "--course", course, "--json")
  expect(JSON.parse(output).students).toMatchObject([
    { student: "Student Å 1", flags: [], work: [{ assignment: "midterm", points: 10, pointsMax: 15, flags: [] }] },
  ])
})

test("course/: the project passes its check", async () => {
  expect((await run(courseCommand, "check", course, "--only", "launch")).code).toBe(0)
})
