// @long
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { courseCommand } from "../../src/cli/commands/course.ts"
import { scenarioCommand } from "../../src/cli/commands/scenario.ts"
import { run } from "../compat/cli-output.ts"

const sample = join(import.meta.dirname, "../inputs/authoring")

test("every assignment of the sample course passes its check", async () => {
  const { code, output } = await run(courseCommand, "check", sample)
  expect(output).toContain("7 of 7 assignments passed")
  expect(code).toBe(0)
})

test("the solutions of a fixed exam pass, although its setup goes on after the start", async () => {
  const directory = mkdtempSync(join(tmpdir(), "orrery-course-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  writeFileSync(join(directory, "index.yaml"), "- {title: Exams, items: [{exam: ckad}, {exam: cka}]}")
  const { code, output } = await run(courseCommand, "check", directory, "--seeds", "1")
  expect(code, output).toBe(0)
})

test("a goal of two hours is decided at its deadline", async () => {
  const { output } = await run(scenarioCommand, "run", join(sample, "two-hour-goal.yaml"), "--json")
  expect(JSON.parse(output)).toMatchObject({
    verdicts: [{ goals: [{ state: "failed", atSeconds: expect.closeTo(7_200, 0) }] }],
  })
})
