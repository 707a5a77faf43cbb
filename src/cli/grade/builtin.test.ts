import { expect, test } from "vitest"
import { builtinScenario, generatedScenario } from "./builtin.ts"

test.each(["no-endpoints", "incident-a1-7"])("%s names a built-in scenario", (name) => {
  expect(builtinScenario(name)?.name).toBe(name)
})

test.each(["quiz.yaml", "./no-endpoints", "src"])("%s is left to be read as a path", (name) => {
  expect([builtinScenario(name), generatedScenario(name)]).toEqual([undefined, undefined])
})
