// @long
import { mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { buildCommand } from "../../src/cli/commands/build.ts"
import { courseCommand } from "../../src/cli/commands/course.ts"
import { gradeCommand } from "../../src/cli/commands/grade.ts"
import { scenarioCommand } from "../../src/cli/commands/scenario.ts"
import { captureErrors, expectFields, run } from "./cli-output.ts"
import { openUnchanged } from "./headless.ts"
import { browserStorage, fixture, fixturePath } from "./release-709eb452.ts"

const course = fixturePath("course")

function expectOnlyUntranslated(errors: readonly string[]): void {
  expect(errors.filter((line) => line.includes("warning"))).toEqual([
    expect.stringContaining('no translation of "Commits"'),
    expect.stringContaining('no translation of "Routes of node-1"'),
  ])
}

test("course/: the translated lesson and the lab pass their checks", async () => {
  const errors = captureErrors()
  const { code, output } = await run(courseCommand, "check", course, "--only", "deliver", "--only", "labs-scale")
  expect(code).toBe(0)
  for (const step of ["step1", "step2"]) expect(output).toContain(`${step}/verify.sh fails at first, and passes`)
  expectOnlyUntranslated(errors)
})

test("course/ builds as a site", async () => {
  const site = mkdtempSync(join(tmpdir(), "orrery-compat-"))
  onTestFinished(() => rmSync(site, { recursive: true }))
  const errors = captureErrors()
  expect((await run(buildCommand, "--lessons", course, "--out", site)).code).toBe(0)
  expect(readFileSync(join(site, "course/index.js"), "utf8")).toContain("labs-scale")
  expectOnlyUntranslated(errors)
})

test("results/incident.json keeps its points for the mitigation and the fix", async () => {
  const graded = await run(
    scenarioCommand,
    "grade",
    "incident-b2-90210",
    fixturePath("results/incident.json"),
    "--json",
  )
  expectFields(graded, JSON.parse(fixture("cli/grade-incident.json")))
})

test("results/midterm.json is graded as the course's exam", async () => {
  const { output } = await run(gradeCommand, fixturePath("results/midterm.json"), "--course", course, "--json")
  expect(JSON.parse(output).students).toMatchObject([
    { student: "Student Å 1", flags: [], work: [{ assignment: "midterm", points: 5, pointsMax: 10, flags: [] }] },
  ])
})

test.each([
  ["orrery", 1],
  ["orrery/k8s-autumn", 5],
])("browser-storage: every cluster of the database %s opens with its outcomes", async (database, count) => {
  const clusters = browserStorage.indexedDB.find(({ name }) => name === database)?.entries ?? []
  expect(clusters).toHaveLength(count)
  for (const [, { saved }] of clusters) await openUnchanged({ type: "saved", saved })
})
