import { expect, test } from "vitest"
import type { Input } from "../../core/sim/recording.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"
import { hasAssessment } from "./assessment.ts"

const allows = (script: WrittenScript): boolean => !hasAssessment([{ body: { type: "play/start", script } } as Input])

test.each<WrittenScript>([
  { stopWhen: [{ when: "true", verdict: "Failed" }] },
  { timeline: [{ name: "a", reveal: "Never" }] },
  { timeline: [{ name: "a", reveal: "OnGoal" }] },
])("only an experiment may have %j", (script) => {
  expect(allows(script)).toBe(false)
  expect(allows({ ...script, experiment: { duration: "1m" } })).toBe(true)
})

test("a figure with visible steps is allowed", () => {
  expect(allows({ timeline: [{ name: "a" }, { name: "b", reveal: "Always" }] })).toBe(true)
})
