import { expect, test } from "vitest"
import type { Input } from "../../core/sim/recording.ts"
import { asUntouched, isUntouched } from "./untouched.ts"
import type { ScenarioRunView } from "./view.ts"

test.each([
  ["terminal/line", 11, false],
  ["terminal/line", 10, true],
  ["play/mark", 11, true],
])("whether a run that began at 10 is untouched after %s at %i: %s", (type, at, expected) => {
  expect(isUntouched({ begunAt: 10 } as ScenarioRunView, [{ at, body: { type } } as Input])).toBe(expected)
})

test("only an open goal that holds, and has a deadline, awaits its fault", () => {
  const holding = { state: "open", holdsSince: 0, within: 60 }
  const goals = [
    holding,
    { ...holding, state: "passed" },
    { ...holding, holdsSince: undefined },
    { ...holding, within: undefined },
  ]
  expect(asUntouched({ goals } as unknown as ScenarioRunView).goals).toEqual([
    { ...holding, awaitsFault: true },
    ...goals.slice(1),
  ])
})
