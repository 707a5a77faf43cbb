import { expect, test } from "vitest"
import { seconds } from "../../../../core/base/time.ts"
import type { ClusterHistory, Lane } from "../../../../worker/protocol/history.ts"
import type { IncidentRecord } from "../../../../worker/protocol/metrics.ts"
import { alertPlot, replayHistory } from "./replay-history.ts"

const record: IncidentRecord = {
  endedAt: seconds(50),
  alerts: [
    { name: "Errors", state: "firing", summaries: [], firedAt: seconds(30), lastFiringAt: seconds(40), entry: "" },
  ],
  axis: { from: seconds(0), until: seconds(40), times: [0, 10, 20, 30, 40].map(seconds), releases: [] },
  graph: {
    query: "",
    unit: "ratio",
    series: [
      { name: "steady", values: [0.9, 0.9, 0.9, 0.9, 0.9] },
      { name: "rising", values: [0, null, 0.1, 0.5, 0] },
      { name: "threshold", values: [0.2, 0.2, 0.2, 0.2, 0.2], isLimit: true },
    ],
  },
}
const plot = alertPlot(record, { from: 15, until: 35 })

test("the plot has the series that moved, within the period, and the threshold in the same unit", () => {
  expect(plot).toEqual({
    label: "Errors",
    unit: "%",
    points: [
      [15, null],
      [20, 10],
      [30, 50],
    ],
    alert: { firedAt: 30, threshold: 20 },
  })
})

const podOf = (group: string): Lane => ({
  key: `pods/${group}`,
  type: "pod",
  name: group,
  group,
  spans: [],
  failures: [],
  marks: [],
  delays: [],
  requests: [],
})

test("a replay without failed requests has the measure and the workloads involved", () => {
  const traffic = [{ name: "users", succeeded: 9, failed: 0, errors: {}, counts: [] }]
  const history: ClusterHistory = {
    from: 15,
    until: 35,
    actions: [],
    traffic,
    lanes: ["report", "worker", "queue"].map(podOf),
  }
  expect(replayHistory(history, { beganAt: 20, atFault: ["worker"], involved: ["worker", "queue"] }, plot)).toEqual({
    ...history,
    traffic: [],
    stacks: [],
    plots: [plot],
    lanes: [{ ...podOf("worker"), atFaultSince: 20 }, podOf("queue")],
  })
})
