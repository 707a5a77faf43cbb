import { expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { loadExperimentSource } from "./read-experiment.ts"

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
