import { readFileSync } from "node:fs"
import { expect, onTestFinished, test, vi } from "vitest"
import { readLibrary } from "../teaching/lessons/read/library.ts"
import { inspectDraft } from "../worker/session/inspect-draft.ts"
import { readScenarioFile } from "../world/cluster/scenario-file.ts"
import { scenarioCommand } from "./commands/scenario.ts"
import { courseProblems } from "./site/course.ts"

const input = (name: string): string => readFileSync(`e2e/inputs/figure/${name}`, "utf8")
const scenario = input("no-goal.yaml")
const manifests = { "web.yaml": input("web.yaml") }

test("a scenario needs no goal, but goals that are never decided are an error", () => {
  expect(readScenarioFile(scenario, input)).toHaveProperty("scenario")
  expect(readScenarioFile(`${scenario}  goals: [{name: up, mode: Always, expect: "true"}]`, input)).toMatchObject({
    problems: [{ message: expect.stringContaining("would never end") }],
  })
})

test("the command, a course and the builder ask for a goal instead of running a figure", async () => {
  const noResult = /no-goal.yaml:\d+:\d+: spec.goals: .* no result to check/
  const error = vi.spyOn(console, "error").mockReturnValue()
  onTestFinished(() => error.mockRestore())
  expect(await scenarioCommand.run(["run", "e2e/inputs/figure/no-goal.yaml"])).toBe(2)
  expect(error.mock.calls.join()).toMatch(noResult)
  expect(courseProblems(readLibrary({ "no-goal.yaml": scenario, ...manifests }), "course").join()).toMatch(noResult)
  expect(inspectDraft({ scenario, manifests, solution: "" }).problems).toMatchObject([{ path: "spec.goals" }])
})
