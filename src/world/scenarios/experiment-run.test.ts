import { expect, test } from "vitest"
import { Table } from "../../core/base/table.ts"
import { millis, seconds } from "../../core/base/time.ts"
import { samplePending } from "./conditions/sampled.ts"
import { takeMeasurements } from "./experiment-run.ts"
import type { RunContext } from "./run-context.ts"
import type { Measurement } from "./run-state.ts"
import type { ExperimentPlan } from "./script/experiment-plan.ts"

/** The samples of an expression that has these results, at ticks 100 ms apart. */
function samplesOf(results: object[], { type = "dyn", duration = seconds(30) } = {}) {
  const runState = { startedAt: millis(100), suspicions: new Table(), measurements: new Table<number, Measurement>() }
  for (const [i, result] of results.entries()) {
    const expression = { type, path: "a", run: () => result, text: String }
    const ctx = {
      runState,
      context: { now: runState.startedAt + millis(100 * i) },
      evalContext: { reader: {} },
      scenario: {},
    }
    takeMeasurements(ctx as RunContext, { duration, measures: [{ expression }] } as unknown as ExperimentPlan)
  }
  return runState.measurements.values().map(({ values }) => values[0])
}

test.each([
  [30, [0, 1, 2, 3, 4]],
  [60, [0, 2, 4]],
])("a run of %d s has 300 samples, starting with the ticks %j", (length, ticks) => {
  expect(
    samplesOf(
      [0, 1, 2, 3, 4].map((value) => ({ value })),
      { duration: seconds(length) },
    ),
  ).toEqual(ticks)
})

test.each([
  ["a condition stays a Boolean", "bool", false, false],
  ["a duration is in seconds", "duration", millis(1_500), 1.5],
  ["an infinite number has no value", "dyn", Infinity, null],
  ["a text is trimmed", "string", `${"x".repeat(100)}\n`, "x".repeat(100)],
  ["a longer text is shortened", "string", "x".repeat(101), `${"x".repeat(100)}…`],
])("in a sample, %s", (_, type, value, sample) => expect(samplesOf([{ value }], { type })).toEqual([sample]))

test("an expression keeps its value while it waits for a response, and loses it after an error", () => {
  const pending = { error: samplePending }
  expect(samplesOf([pending, { value: 3 }, pending, { error: "no such key" }])).toEqual([null, 3, 3, null])
})

test("a condition is sampled at the tick at which it changes, so that a brief one is not missed", () => {
  const results = [false, false, true, false, false].map((value) => ({ value }))
  expect(samplesOf(results, { type: "bool", duration: seconds(900) })).toEqual([false, true, false])
})
