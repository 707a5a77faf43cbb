import { expect, test } from "vitest"
import { historyWith, laneWith, requestCount, span } from "../../dev/testing/stored-history.ts"
import type { Lane } from "../history/contract.ts"
import { foldHistory } from "../history/fold.ts"
import { chooseRows } from "./choose-rows.ts"
import { drawHistory, drawWorkloads } from "./draw-history.ts"
import { TimeFrame } from "./frame.ts"
import { requestsRow } from "./requests-row.ts"

const axis = { from: 0, until: 100 }
const draw = (...lanes: Lane[]) => drawHistory(historyWith({ lanes }))
const breaking = (name: string, at: number) =>
  laneWith(`${name}-${at}`, { group: name, spans: [span(0, at, "Ready"), span(at, 100, "Error")] })

test("requests are divided among bars from the start of the axis, and none is lost", () => {
  const counts = [requestCount(60.5, 62.5, 8, 0), requestCount(61.2, 61.200_001, 0, 1)]
  const { succeeded, failed } = requestsRow({ name: "users", counts }, new TimeFrame(60, { from: 0, until: 10 }))
  expect([succeeded.join(""), failed.join("")]).toEqual(["2420000000", "0100000000"])
})

test.each([
  [3, 24, 2],
  [3, 3, 1],
  [1, 100, 1],
])("two failures with %d s and %d successes between them are %d bursts", (gap, successes, count) => {
  const counts = [requestCount(0, 1, 0, 1), requestCount(1, 1 + gap, successes, 0), requestCount(1 + gap, 9, 0, 1)]
  expect(requestsRow({ name: "users", counts }, new TimeFrame(0, axis)).bursts).toHaveLength(count)
})

test("a workload has the same row, whether or not its Pods were folded into a count", () => {
  const history = historyWith({
    lanes: Array.from({ length: 20 }, (_, i) => laneWith(`web-${i}`, { spans: [span(i, 100, "Ready")] })),
  })
  expect(drawHistory(foldHistory(history))).toEqual(drawHistory(history))
})

test("a failed readiness probe is drawn only after the Pod has been ready, or if it never is", () => {
  const marks = [5, 50].map((at) => ({ at, type: "readiness", event: 0, detail: "" }) as const)
  const { rows } = draw(
    laneWith("a", { marks, spans: [span(0, 10, "Not ready"), span(10, 100, "Ready")] }),
    laneWith("b", { marks, spans: [span(0, 100, "Not ready")] }),
  )
  expect(rows).toMatchObject([{ lanes: [{ marks: [{ at: 50 }] }, { marks: [{ at: 5 }, { at: 50 }] }] }])
})

test.each([
  [1, ["differs/pods"]],
  [3, ["same/pods", "differs/pods"]],
])("with room for %d rows, a figure shows %j", (max, keys) => {
  const quiet = laneWith("quiet")
  const runs = [
    draw(quiet, breaking("same", 10), breaking("differs", 20)),
    draw(quiet, breaking("same", 10.5), breaking("differs", 60)),
  ]
  expect(chooseRows(runs, axis, max)).toEqual(keys)
})

test("a Pod that is replaced under its name is old, and then new", () => {
  const spans = [span(0, 10, "Ready", { version: "db:1" }), span(10, 100, "Ready", { version: "db:2" })]
  expect(draw(laneWith("db-0", { spans })).rows).toMatchObject([
    { lanes: [{ spans: [{ age: "old" }, { age: "new" }] }] },
  ])
})

test("a version's index is stored only if its age does not imply it", () => {
  const indicesFrom = (first: number) => {
    const spans = [0, 1].map((i) => span(10 * i, 10 * i + 10, "Ready", { version: `db:${i}`, versionIndex: first + i }))
    const [row] = draw(laneWith("db-0", { spans })).rows
    return row?.type === "lanes" && row.lanes[0]?.spans.map(({ versionIndex }) => versionIndex)
  }
  expect([indicesFrom(0), indicesFrom(1)]).toEqual([
    [undefined, undefined],
    [1, 2],
  ])
})

test("a comparison of workloads has their requests in the given order, and the last one's Pods", () => {
  const traffic = ["new", "other", "old"].map((name) => ({
    name,
    succeeded: 5,
    failed: 1,
    errors: {},
    counts: [requestCount(20, 30, 5, 1)],
  }))
  const history = historyWith({ traffic, lanes: [breaking("old", 30), breaking("new", 40)] })
  expect(drawWorkloads(history, { from: 20, until: 100 }, ["old", "new"]).rows).toMatchObject([
    { type: "requests", name: "old" },
    { type: "requests", name: "new" },
    { name: "new", lanes: [{ spans: [{ until: 20 }, { state: "Error" }] }] },
  ])
})
