import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { readSettings, type ExperimentSpec } from "./experiment.ts"

const read = (settings: object) => readSettings({ duration: seconds(10), settings } as ExperimentSpec)

test.each([
  [{ max: 1 }, [0, 1]],
  [{ min: -1, max: 4, step: 2 }, [-1, 1, 3]],
  [{ min: 0.2, max: 0.3, step: 0.1 }, [0.2, 0.3]],
])("the slider %j has the values %j, and starts at the first", (delay, values) => {
  expect(read({ delay }).settings).toEqual([
    { name: "delay", label: "delay", unit: "", control: "slider", values, initial: values[0] },
  ])
})

test("choices keep their order, label, unit and initial value", () => {
  expect(read({ delay: { label: "Delay", unit: "s", choices: [5, 0], value: 0 } }).settings).toEqual([
    { name: "delay", label: "Delay", unit: "s", control: "choices", values: [5, 0], initial: 0 },
  ])
})

test.each([
  [{ max: 5, step: -1 }, "step", "greater than 0"],
  [{ max: 1, step: 2 }, "max", "at least one step"],
  [{ max: 1_001 }, "max", "at most 1000 steps"],
  [{ min: 1e13, max: 1e13 + 1 }, "step", "the same value twice"],
  [{ choices: [true, "true"] }, "choices", "the same value twice"],
  [{ max: 3, value: 9 }, "value", "one of 0, 1, 2, 3"],
  [{ max: 4, value: 9 }, "value", "one of 0, 1, …, 4"],
  [{ choices: [1, 2, 3, 4, 5], value: 9 }, "value", "one of 1, 2, 3, 4, 5"],
])("%j has a problem in %s, and the other settings are still read", (delay, field, message) => {
  expect(read({ delay, longest: { max: 1_000 } })).toMatchObject({
    settings: [{ name: "longest" }],
    problems: [{ path: `experiment.settings.delay.${field}`, message: expect.stringContaining(message) }],
  })
})
