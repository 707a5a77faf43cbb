import { expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import type { Input } from "../../core/sim/recording.ts"
import { hasAssessment } from "./assessment.ts"

const allows = (script: JsonObject): boolean => !hasAssessment([{ body: { type: "play/start", script } } as Input])

test.each<JsonObject>([
  { stopWhen: [{ when: "true", verdict: "Failed" }] },
  { timeline: [{ reveal: "Never" }] },
  { timeline: [{ reveal: "OnGoal" }] },
])("only an experiment may have %j", (script) => {
  expect(allows(script)).toBe(false)
  expect(allows({ ...script, experiment: {} })).toBe(true)
})

test("a figure with visible steps is allowed", () => {
  expect(allows({ timeline: [{ name: "a" }, { name: "b", reveal: "Always" }] })).toBe(true)
})
