import { expect, test } from "vitest"
import { experimentLesson } from "../fixtures/experiment-lesson.ts"
import { experimentRules } from "./experiment-rules.ts"

const { "size.yaml": scenario, "web.yaml": manifest } = experimentLesson

/** Replaces a text in both files and in their names. */
function rulesWith(from = "", to = "", text: string = scenario): string {
  const edit = (original: string): string => original.replace(from, to)
  const files = { [edit("size.yaml")]: edit(text), [edit("web.yaml")]: edit(manifest) }
  return experimentRules({ file: edit("size.yaml"), files })
}

test.each([
  ["How many Pods", "Wie viele Pods"],
  ["Run three Pods", "Drei Pods"],
  ["label: Replicas", "label: Kopien, unit: Pods, value: 2"],
  ["{replicas: 3}", "{replicas: 4}\n    readouts: [{label: Pods, value: pods().size()}]"],
  ["spec:\n", "# A comment\nspec:\n"],
  ["size.yaml", "copy.yaml"],
  ["web.yaml", "app.yaml"],
])("%j can become %j in a copy", (from, to) => {
  expect(rulesWith(from, to)).toBe(rulesWith())
})

test.each([
  [">= 3", ">= 4"],
  ["duration: 3s", "duration: 2s"],
  ["max: 4", "max: 3"],
  ["nodes: 1", "nodes: 2"],
  ["  manifests:", "  seed: 2\n  manifests:"],
  ["server:1", "server:2"],
  ["{{ replicas }}", "{{ replicas * replicas }}"],
])("changing %j to %j gives other rules", (from, to) => {
  expect(rulesWith(from, to)).not.toBe(rulesWith())
})

test("a manifest that a setting chooses is a rule too", () => {
  const choosing = scenario.replace("[web.yaml]", '["{{ variant }}.yaml"]')
  expect(rulesWith("server:1", "server:2", choosing)).not.toBe(rulesWith("", "", choosing))
})
