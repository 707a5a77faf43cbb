import { join, resolve } from "node:path"
import { expect, test } from "vitest"
import { readFileSync } from "node:fs"
import { checkExperiment } from "./check-experiment.ts"
import type { ExperimentRun } from "./contract.ts"
import { runExperiment } from "./experiment-runner.ts"
import { curveValues, endValues, gridSize, initialValues } from "./grid.ts"
import { readPreview, previewOf } from "./preview.ts"
import { storedRun } from "./store-runs.ts"
import { loadExperimentSource, readExperiment, type ExperimentSetup } from "./read-experiment.ts"

const folder = resolve("public/rollout")
const sourceOf = (name: string) =>
  loadExperimentSource(`${name}.yaml`, (file) => readFileSync(join(folder, file), "utf8"))
const setupOf = (name: string, values = {}) => readExperiment(sourceOf(name), values) as ExperimentSetup
const failedIn = ({ history }: ExperimentRun) => history?.traffic[0]?.failed ?? Number.NaN

test.each([
  ["strategy", { strategy: "RollingUpdate" }, 0.5],
  ["readiness", { probe: true }, 0.2],
  ["period", { period: 2 }, 0.35],
  ["shutdown", { sleep: 4 }, 0],
  ["release", { surge: 3, unavailable: 0, sleep: 3 }, 0],
])("the figure %s shows what the essay says @slow", (name, values, share) => {
  const setup = setupOf(name)
  const run = runExperiment(setup)
  expect(failedIn(run)).toBeGreaterThan(5)
  expect(failedIn(runExperiment(setupOf(name, values)))).toBeLessThanOrEqual(failedIn(run) * share)
})

// To update a file: orrery experiment preview NAME.yaml --out NAME.json
test.each(["strategy", "readiness", "period", "shutdown", "release"])(
  "the stored runs of %s are current @slow",
  (name) => {
    const { experiment, source } = setupOf(name)
    const { settings } = experiment
    const rerun = settings.length > 1 ? endValues(settings) : [initialValues(settings), ...curveValues(settings, {})]
    const { runs, ...head } = previewOf(
      source,
      experiment,
      rerun.map((values) => storedRun(source, values)),
    )
    const stored = readPreview(readFileSync(join(folder, `${name}.json`), "utf8"))
    expect(stored).toEqual({ ...head, runs: expect.arrayContaining([...runs]) })
    expect(stored?.runs).toHaveLength(gridSize(settings))
  },
)

test.each(["strategy", "readiness", "shutdown", "release"])("the figure %s passes the author's check @long", (name) => {
  expect(checkExperiment(sourceOf(name), { seeds: 3 })).toMatchObject({ errors: [], warnings: [] })
})
