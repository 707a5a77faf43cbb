import { expect, test } from "vitest"
import { lessonCommand } from "../../src/cli/commands/lesson.ts"
import { scenarioCommand } from "../../src/cli/commands/scenario.ts"
import { fieldsOf, run } from "./cli-output.ts"
import { fixture, fixturePath } from "./fixtures.ts"

test("a lesson folder with every directive passes its check @slow", async () => {
  const { code, output } = await run(lessonCommand, "check", fixturePath("lesson"), "--seeds", "1")
  expect(code).toBe(0)
  expect(output).toContain("solve.txt")
  expect(output).toContain("wrong-too-many.txt")
})

test.each([
  ["run-failed.json", 1, []],
  ["run-passed.json", 0, ["--with", fixturePath("scenario/everything.solution.yaml")]],
])("a scenario with every fault gives the verdict and the fields of %s @slow", async (report, exit, flags) => {
  const { code, output } = await run(
    scenarioCommand,
    "run",
    fixturePath("scenario/everything.yaml"),
    "--json",
    ...flags,
  )
  const fields = fieldsOf(JSON.parse(output))
  expect(code).toBe(exit)
  expect(fieldsOf(JSON.parse(fixture(`scenario/${report}`))).filter((field) => !fields.includes(field))).toEqual([])
})
