import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { historyWith, laneWith, span } from "../../dev/testing/stored-history.ts"
import { failedRun } from "./contract.ts"
import { drawRun } from "./draw-run.ts"
import { readMeasures } from "./measures.ts"
import { readExperiment, type ExperimentSetup } from "./read-experiment.ts"

function read(experiment: object, more = {}) {
  const spec = {
    cluster: { profile: 6 },
    experiment: { duration: "100s", settings: { n: { min: 7, max: 9 } }, ...experiment },
    ...more,
  }
  const text = JSON.stringify({ apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "a" }, spec })
  return readExperiment({ file: "a", files: { a: text } }) as ExperimentSetup
}

const history = historyWith({
  lanes: [
    laneWith("web-a", { spans: [span(0, 100, "Ready", { node: "node-1" })] }),
    laneWith("web-b", { spans: [span(0, 40, "Ready", { node: "node-2" }), span(40, 100, "Error")] }),
    laneWith("db", { group: "namespaces/default", spans: [span(0, 100, "Pending")] }),
  ],
})

/** Each list of `samples` has the values of all expressions, and holds for 10 s. */
function rowsOf(experiment: object, ...samples: (string | number | boolean)[][]) {
  const setup = read(experiment)
  const { series } = readMeasures(
    setup.plan.measures,
    samples.map((values, i) => ({ at: seconds(10 * i), values })),
    history,
  )
  const sources = { history, series, cpuSpans: new Map(), bins: () => ({ nodes: [], pending: [] }) }
  return drawRun(setup, { ...failedRun({}, []), status: "done" }, sources).rows
}

describe("an author's row", () => {
  test.each([
    [{ pods: "web" }, ["Ready", "Error"]],
    [{ pods: "web", only: "changed" }, ["Error"]],
    [{ pods: "web", onNode: "node-1" }, ["Ready"]],
    [{ pods: "db" }, ["Pending"]],
    [{ pods: "default" }, []],
  ])("%j has Pods that end as %j", (spec, states) => {
    const [row] = rowsOf({ rows: [{ label: "Pods", ...spec }] })
    expect(row?.type === "lanes" && row.lanes.map(({ spans }) => spans.at(-1)?.state)).toEqual(states)
  })

  test("has several lines and a threshold, within the window", () => {
    const rows = [
      {
        label: "Pods",
        lines: ["Ready", "Wanted"].map((label) => ({ label, value: "n" })),
        threshold: { label: "Most", value: 9 },
      },
    ]
    expect(rowsOf({ rows, window: { from: "15s", until: "20s" } }, [1, 2, 9], [3, 4, 9], [5, 6, 9])).toMatchObject([
      { lines: [{ points: [[0, 3]] }, { points: [[0, 4]] }], threshold: { label: "Most", points: [[0, 9]] } },
    ])
  })

  test("draws a condition only while it is true, and a text in its colour", () => {
    const rows = [
      { label: "a", while: "n > 1" },
      { label: "b", value: "string(n)", colors: { down: "red" } },
    ]
    expect(rowsOf({ rows }, [false, ""], [true, "down"], [false, ""])).toMatchObject([
      { of: "interval", lanes: [{ spans: [{ from: 10, until: 20 }] }] },
      { of: "value", lanes: [{ spans: [{ from: 10, until: 20, look: "failed" }] }] },
    ])
  })
})

test("plots with the same unit share a row", () => {
  const plots = ["Pods", "%", "Pods"].map((unit, i) => ({ label: `Plot ${i}`, unit, value: "n" }))
  expect(rowsOf({ plots }, [1, 2, 3]).flatMap((row) => (row.type === "plot" ? row.lines.length : []))).toEqual([2, 1])
})

test.each([
  ["value", { expect: "n <= 2" }, { atMost: 2 }],
  ["value", { expect: "n == 2" }, { atLeast: 2, atMost: 2 }],
  ["min", { expect: "n >= 2", mode: "Always" }, { atLeast: 2 }],
  ["min", { expect: "n >= 2" }, undefined],
  ["max", { expect: "n >= 2", mode: "Always" }, undefined],
  ["value", { expect: "n >= 2", mode: "Never" }, undefined],
  ["value", { expect: "n + 1 <= 2" }, undefined],
  ["value", { expect: "n == {{ n }}" }, undefined],
])("a readout's %s with the goal %j has the band %j", (type, goal, band) => {
  const { experiment } = read({ readouts: [{ label: "a", [type]: "n" }] }, { goals: [{ name: "goal", ...goal }] })
  expect(experiment.figure.results[0]?.goal).toEqual(band)
})

test.each([
  [{ readouts: [{ label: "a", value: "n", says: "{value} Pods" }] }, "write {} where"],
  [{ rows: [{ label: "a", value: "{{ n }}" }] }, "write n, not {{ n }}"],
  [{ window: { from: "2m" } }, "window: must end after it starts"],
  [{ rows: [{ label: "a", node: "node-1", only: "changed" }] }, "applies only to a row with pods"],
  [{ rows: [{ label: "a", value: "n" }], plots: [] }, "cannot be combined with rows"],
  [{ readouts: [{ label: "a", value: "n", goal: {} }] }, "needs atLeast or atMost"],
  [{ settings: { n: { choices: [1, 2], labels: { 3: "Three" } } } }, "3 is not one of its choices"],
])("%j is refused", (experiment, message) => {
  expect(read(experiment)).toMatchObject({ problems: [expect.stringContaining(message)] })
})
