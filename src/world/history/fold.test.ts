import { expect, test } from "vitest"
import { historyWith, laneWith, requestCount, span, webGroup } from "../../dev/testing/stored-history.ts"
import type { Lane } from "./contract.ts"
import { foldHistory } from "./fold.ts"

const fold = (...lanes: Lane[]) => foldHistory(historyWith({ lanes }))
const many = (count: number, more: Partial<Lane> = {}) =>
  Array.from({ length: count }, (_, i) => laneWith(`p${i}`, more))
const crashed = { spans: [span(0, 50, "Ready"), span(50, 100, "Error")] }

test.each<[string, boolean, Partial<Lane>]>([
  ["was always ready", false, {}],
  ["had already completed", false, { spans: [span(0, 100, "Completed")] }],
  ["answered every request", false, { requests: [requestCount(1, 2, 5, 0)] }],
  ["failed a request", true, { requests: [requestCount(1, 2, 5, 0), requestCount(2, 3, 5, 1)] }],
  ["was never ready", true, { spans: [span(0, 100, "Pending")] }],
  ["was created", true, { spans: [span(1, 100, "Ready")] }],
  ["was removed", true, { spans: [span(0, 99, "Ready")] }],
  ["has a mark", true, { marks: [{ type: "restart", at: 5, event: 0, detail: "" }] }],
  ["lost its machine", true, { failures: [{ from: 5, until: 9, failure: "off" }] }],
])("among many, a Pod that %s keeps its lane: %s", (_, isKept, more) => {
  const pod = laneWith("a", more)
  expect(fold(pod, ...many(20)).lanes).toEqual(isKept ? [pod] : [])
})

test.each([
  { steady: 6, changed: 0, lanes: 6, stacks: 0, unchanged: 0 },
  { steady: 7, changed: 0, lanes: 0, stacks: 0, unchanged: 7 },
  { steady: 6, changed: 1, lanes: 7, stacks: 0, unchanged: 0 },
  { steady: 7, changed: 1, lanes: 1, stacks: 1, unchanged: 0 },
  { steady: 7, changed: 6, lanes: 6, stacks: 1, unchanged: 0 },
  { steady: 7, changed: 7, lanes: 0, stacks: 1, unchanged: 0 },
  { steady: 0, changed: 14, lanes: 14, stacks: 0, unchanged: 0 },
  { steady: 0, changed: 15, lanes: 0, stacks: 1, unchanged: 0 },
])(
  "$steady unchanged and $changed changed Pods give $lanes lanes and $stacks stacks",
  ({ steady, changed, ...expected }) => {
    const { lanes, stacks, unchanged } = fold(
      laneWith("node-1", { type: "node" }),
      ...many(steady),
      ...many(changed, crashed),
    )
    expect({ lanes: lanes.length, stacks: stacks?.length, unchanged }).toEqual(expected)
  },
)

test("of several unchanged workloads, only one that gets requests is drawn", () => {
  const web = [laneWith("a", { requests: [requestCount(1, 2, 5, 0)] }), laneWith("b")]
  expect(fold(...web, ...many(2, { group: "db" }), ...many(3, { group: "cache" }))).toMatchObject({
    lanes: web,
    unchanged: 5,
  })
})

test.each<[string, boolean, Partial<Lane>]>([
  ["a healthy Node", false, { type: "node" }],
  ["a Node that changed", true, { type: "node", ...crashed }],
  ["a workload that was only created", false, { type: "workload", spans: [span(5, 100, "Completed")] }],
  ["a workload that changed", true, { type: "workload", ...crashed }],
  ["a workload that was always stuck", true, { type: "workload", spans: [span(0, 100, "Error")] }],
])("%s keeps its lane: %s", (_, isKept, more) => {
  expect(fold(laneWith("a", more)).lanes).toHaveLength(isKept ? 1 : 0)
})

test.each([
  [59, 0],
  [60, 0],
  [61, 1],
])("of %d lanes, the last %d are omitted", (count, omitted) => {
  const lanes = many(count, { type: "node", ...crashed })
  expect(fold(...lanes)).toMatchObject({ lanes: lanes.slice(0, count - omitted), omitted })
})

test("a stack counts Pods by state and version, ready ones first, with a step for each change", () => {
  const starting = many(5, { spans: [span(120, 150, "Pending"), span(150, 200, "Ready", { version: "new" })] })
  const leaving = many(10, { spans: [span(100, 150, "Ready", { version: "old" })] })
  const old = { state: "Ready (old)", look: "ready", count: 10 }
  const steps = [
    { from: 100, until: 120, counts: [old] },
    { from: 120, until: 150, counts: [old, { state: "Pending", look: "starting", count: 5 }] },
    { from: 150, until: 200, counts: [{ state: "Ready (new)", look: "ready", count: 5 }] },
  ]
  const history = historyWith({ from: 100, until: 200, lanes: [...starting, ...leaving] })
  expect(foldHistory(history).stacks).toEqual([{ group: webGroup, steps }])
})

test("a stack counts each Pod once at every step, including unchanged Pods", () => {
  // The middle of a step, where the Pods are counted.
  const { stacks } = fold(...many(7), laneWith("a", { spans: [span(0, 50.25, "Ready"), span(50.25, 100, "Error")] }))
  expect(stacks?.[0]?.steps.map(({ counts }) => counts.map(({ count }) => count))).toEqual([[8], [7, 1]])
})
