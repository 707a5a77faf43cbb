import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { Measure } from "../scenarios/script/experiment-plan.ts"
import type { Readout } from "./contract.ts"
import * as measuring from "./measures.ts"

type Values = Readout["value"][]

function readMeasures(...args: Parameters<typeof measuring.readMeasures>) {
  const { readouts, series } = measuring.readMeasures(...args)
  const all = [...series.values()]
  return { readouts, plots: all.filter((each) => "points" in each), lanes: all.filter((each) => "spans" in each) }
}

const naming = { label: "a", unit: "s" }
const measureOf = (type: Measure["type"]) => ({ type, ...naming }) as Measure

/** The run starts at 100 s, and each value holds for `period` seconds. */
function measure(type: Measure["type"], values: Values, period = 1) {
  const samples = values.map((value, i) => ({ at: seconds(100 + i * period), values: [value] }))
  return readMeasures([measureOf(type)], samples, { from: 100, until: 100 + values.length * period })
}

test.each<[Measure["type"], Values, Readout["value"]]>([
  ["value", [1, 3, 2], 2],
  ["value", [1, 0], 0],
  ["value", [false, true], true],
  ["value", ["a", "b"], "b"],
  ["value", [1, null], null],
  ["value", [], null],
  ["max", [1, 3, 2], 3],
  ["max", [-2, null, -1], -1],
  ["max", [null, "a"], null],
  ["min", [3, null, 1, 2], 1],
  ["min", [0, 1], 0],
  ["min", [4], 4],
  ["mean", [1, 1, 1, null, 5], 2],
  ["mean", [null], null],
  ["total", [2, 2, null, 3], 7],
  ["total", ["a"], null],
  ["while", [true, true, false, true, false], 3],
  ["while", [null, true, null], 1],
  ["while", [false, null], 0],
  ["while", [null, null], null],
])("the readout %s of %j is %j", (type, values, value) => {
  expect(measure(type, values)).toEqual({ readouts: [{ ...naming, value }], plots: [], lanes: [] })
})

test("a condition that still holds at the end gives a lower bound", () => {
  expect(measure("while", [false, true, true]).readouts).toEqual([{ ...naming, value: 2, isAtLeast: true }])
})

test.each([
  [0.26, 0.3],
  [9.44, 9.4],
  [10.4, 10],
  [10.6, 11],
])("a time of %d s is rounded to %d s", (time, value) => {
  expect(measure("while", [true, false], time).readouts[0]?.value).toBe(value)
})

test("each measure reads its own values, and the first sample counts from the start of the run", () => {
  const samples = [{ at: seconds(101), values: [7, true, "x", "y"] }]
  const measures = (["max", "while", "plot", "plot"] as const).map(measureOf)
  expect(readMeasures(measures, samples, { from: 100, until: 105 })).toMatchObject({
    readouts: [{ value: 7 }, { value: 5 }],
    lanes: [
      { key: "values/2", spans: [{ state: "x" }] },
      { key: "values/3", spans: [{ state: "y" }] },
    ],
  })
})

test("a plot of numbers has a point for each change, and a gap where it has no value", () => {
  const points = [
    [100, 3],
    [102, null],
    [103, 0],
  ]
  expect(measure("plot", [3, 3, null, 0])).toEqual({ plots: [{ ...naming, points }], readouts: [], lanes: [] })
})

test("a plot of other values is a lane, whose look says whether a value is the first one", () => {
  const spans = [
    { from: 101, until: 103, state: "false", look: "completed" },
    { from: 103, until: 104, state: "true", look: "unknown" },
    { from: 105, until: 106, state: "false", look: "completed" },
  ]
  expect(measure("plot", [null, false, false, true, null, false])).toMatchObject({
    plots: [],
    lanes: [{ type: "value", name: "a", spans }],
  })
})
