import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, expect, test } from "vitest"
import { courseCommand } from "../../src/cli/commands/course.ts"
import { experimentCommand } from "../../src/cli/commands/experiment.ts"
import { gradeCommand } from "../../src/cli/commands/grade.ts"
import { incidentCommand } from "../../src/cli/commands/incident.ts"
import { testCommand } from "../../src/cli/commands/test.ts"
import { expectFields, fieldsOf, firstRowOf, run } from "./cli-output.ts"
import { fixture, fixturePath } from "./release-2213c825.ts"

const out = mkdtempSync(join(tmpdir(), "orrery-compat-"))
afterAll(() => rmSync(out, { recursive: true }))

const course = fixturePath("course")
const released = (file: string) => JSON.parse(fixture(`cli/${file}`))

test("cli/draw.txt: each name keeps its draws @slow", async () => {
  const { output } = await run(courseCommand, "draw", course, "Student Ö 4", "Student 5")
  expect(output).toBe(fixture("cli/draw.txt").trimEnd())
})

test("cli/incident.json: a seed of edition 3 draws the same incident @slow", async () => {
  const flags = ["--edition", "3", "--seed", "608009600", "--level", "1", "--out", out, "--json"]
  expect(JSON.parse((await run(incidentCommand, ...flags)).output)).toMatchObject(released("incident.json"))
})

test("cli/test.json: every field keeps its type, and the gates their names and states @slow", async () => {
  const flags = ["--seeds", "1", "--only", "rollout", "--only", "drain", "--json"]
  const { output } = await run(testCommand, fixturePath("manifests/notes.yaml"), ...flags)
  expect(fieldsOf(JSON.parse(output))).toEqual(expect.arrayContaining([...fieldsOf(released("test.json"))]))
})

test("cli/class.json: the hand-in file keeps its points and its diagnosis, and has no flag @slow", async () => {
  const csv = join(out, "class.csv")
  const graded = await run(gradeCommand, fixturePath("results"), "--course", course, "--json", "--out", csv)
  expectFields(graded, released("class.json"))
  expect(JSON.parse(graded.output).students).toMatchObject([
    { total: 85.6, flags: [], work: [{ flags: [] }, { flags: [], diagnosed: true }, { flags: [] }] },
  ])
  expect(firstRowOf(readFileSync(csv, "utf8"))).toMatchObject({
    ...firstRowOf(fixture("cli/class.csv")),
    notes: expect.any(String),
  })
})

test("experiment preview writes over pages/drain.json @long", async () => {
  const file = join(out, "drain.json")
  cpSync(fixturePath("pages/drain.json"), file)
  const { code, output } = await run(experimentCommand, "preview", fixturePath("pages/drain.yaml"), "--out", file)
  expect(output).toContain(`Wrote ${file}`)
  expect(code).toBe(0)
})

test("course/ passes its checks @long", async () => {
  expect((await run(courseCommand, "check", course)).code).toBe(0)
})
