import { expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { loadExperimentSource, readExperiment } from "./read-experiment.ts"

function filesFor(manifest: string, settings: JsonObject): readonly string[] {
  const text = JSON.stringify({ spec: { manifests: [manifest], experiment: { duration: "10s", settings } } })
  return Object.keys(loadExperimentSource("main.yaml", () => text).files).slice(1)
}

test("loads the manifests that a choice and a slider select together", () => {
  const settings = { a: { choices: ["x", "y"] }, b: { min: 1, max: 2 }, c: { max: 1_000 }, d: { max: 1_000 } }
  expect(filesFor("{{ a }}-{{ b }}.yaml", settings)).toEqual(["x-1.yaml", "x-2.yaml", "y-1.yaml", "y-2.yaml"])
})

test("changes one setting at a time if there are too many combinations", () => {
  const long = { max: 1_000 }
  expect(filesFor("{{ a }}-{{ b }}-{{ c }}.yaml", { a: long, b: long, c: long })).toHaveLength(3_001)
})

const experiment = { duration: "2m", settings: { a: { min: 1, max: 3 }, b: { min: 1, max: 3, value: 2 } } }

function read(spec: JsonObject, values = {}) {
  const scenario = {
    apiVersion: "orrery.dev/v1alpha1",
    kind: "Scenario",
    metadata: { name: "a" },
    spec: { goals: [{ name: "goal", expect: "true" }], ...spec },
  }
  return readExperiment({ file: "main.yaml", files: { "main.yaml": JSON.stringify(scenario) } }, values)
}

test("reads the title and duration, and gives a setting without a value its initial one", () => {
  expect(read({ title: "Probes", experiment }, { a: 3 })).toMatchObject({
    experiment: { title: "Probes", seconds: 120 },
    chosen: { values: { a: 3, b: 2 } },
  })
})

test("names the manifest that the source lacks", () => {
  expect(read({ experiment, manifests: ["web.yaml"] })).toEqual({
    problems: [expect.stringContaining("main.yaml")],
    missingFiles: ["web.yaml"],
  })
})

test("refuses a scenario that is not an experiment", () => {
  expect(read({})).toEqual({ problems: [expect.stringContaining("add spec.experiment")], missingFiles: [] })
})
