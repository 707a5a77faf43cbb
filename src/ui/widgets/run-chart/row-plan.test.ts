import { expect, test } from "vitest"
import { historyWith, laneWith } from "../../../dev/testing/stored-history.ts"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { drawHistory } from "../../../world/figures/draw-history.ts"
import { amountText, roundRange, roundTicks } from "./amounts.ts"
import { bottomOf, placeRows, planRows } from "./row-plan.ts"

openCatalogue()

function planFor(...podCounts: number[]) {
  const runs = podCounts.map((length) =>
    drawHistory(historyWith({ lanes: Array.from({ length }, (_, i) => laneWith(`web-${i}`)) })),
  )
  return planRows(["deployments/default/web/pods"], runs, { from: 0, until: 100 })
}

test.each([
  [[2, 8], { lanes: 8, varies: true }],
  [[2, 9], { lanes: 0, range: { low: 0, high: 10 } }],
  [[0, 3], { lanes: 3, varies: true }],
  [[3, 3], { varies: false }],
])("runs with %j Pods share the row %j", (counts, plan) => expect(planFor(...counts)).toMatchObject([plan]))

test.each([80, 160])("rows fill a height of %d px", (height) => {
  expect([height - 1, height]).toContain(bottomOf(placeRows(planFor(2, 6), true, height)))
})

test.each([
  [1_948.37, "", "1948"],
  [10.84, "CPUs", "10.8 CPUs"],
  [6.243, "s", "6.2 s"],
  [0.0421, "s", "42 ms"],
  [99.996, "%", "99.996%"],
  [500, "m", "500m"],
])("%d %s is written as %s", (value, unit, text) => expect(amountText(value, unit)).toBe(text))

test("scales have round ends and ticks", () => {
  expect([[], [3], [345], [-0.07, 11]].map((values) => Object.values(roundRange(values)).join())).toEqual([
    "0,1",
    "0,3",
    "0,400",
    "-0.08,12",
  ])
  expect(roundTicks(0.1, 0.5, 5)).toEqual([0.1, 0.2, 0.3, 0.4, 0.5])
  expect(roundTicks(0, 380, 6, [60, 120])).toEqual([0, 120, 240, 360])
})

test("a value is not rounded onto its goal", () => expect(amountText(100.42, "ms", [100])).toBe("100.4 ms"))
