import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, expect, test } from "vitest"
import { BatchRunner } from "../../src/world/cluster/batch-runner.ts"
import { readScenarioFile } from "../../src/world/cluster/scenario-file.ts"

const folder = join(import.meta.dirname, "../inputs/dynamics")

test.each(readdirSync(folder))("%s meets its goals @slow", (name) => {
  const read = readScenarioFile(readFileSync(join(folder, name), "utf8"), () => undefined)
  assert("scenario" in read)
  const { topology, script, seed } = read.scenario
  const { goals } = new BatchRunner(topology).run(script, seed).scenarioRun
  expect(goals.length).toBeGreaterThan(0)
  expect(goals.filter(({ state }) => state !== "passed")).toEqual([])
})
