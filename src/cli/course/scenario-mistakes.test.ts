import { readFileSync } from "node:fs"
import { expect, it } from "vitest"
import { readLibrary } from "../../teaching/lessons/read/library.ts"
import { readScenarioFile } from "../../world/cluster/scenario-file.ts"
import { scenarioMistakes } from "./scenario-mistakes.ts"
import { tryScenario } from "./try-scenario.ts"

const file = "old-patch.yaml"
const source = readFileSync(new URL(`../../world/scenarios/fixtures/${file}`, import.meta.url), "utf8")
const error = /old-patch.yaml:9:\d+: spec.timeline\[1\]: the command of step break is malformed: .*invalid character/

it("reports a malformed command when a course is built @slow", () => {
  expect(scenarioMistakes(readLibrary({ [file]: source }), "course").join()).toMatch(error)
})

it("reports a malformed command when a course is checked @medium", () => {
  const read = readScenarioFile(source, () => undefined)
  if ("problems" in read) throw new Error(read.problems[0]?.message)
  expect(tryScenario(read.scenario, 1, [], { file, source }).rows[0]?.problems[0]).toMatch(error)
})
