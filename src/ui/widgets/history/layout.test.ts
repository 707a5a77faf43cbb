import fc from "fast-check"
import { expect, test } from "vitest"
import { placeActionLabels, placeLabel } from "./labels.ts"
import { requestTicks, settledCounts, tickLengths } from "./request-ticks.ts"
import { timeScale, timeTicks } from "./scale.ts"

test("every failed request is in a tick, at any width", () => {
  fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.nat(500), fc.nat(20)), { maxLength: 60 }),
      fc.integer({ min: 200, max: 2_000 }),
      (pairs, width) => {
        const counts = pairs.map(([succeeded, failed], i) => ({ from: i, until: i + 1, succeeded, failed }))
        const failedIn = (items: readonly { failed: number }[]) => items.reduce((sum, { failed }) => sum + failed, 0)
        expect(failedIn(requestTicks(counts, timeScale({ from: 0, until: 60 }, width)))).toBe(failedIn(counts))
      },
    ),
  )
})

test("ticks are at round distances from the origin", () => {
  expect(timeTicks(timeScale({ from: 65.5, until: 125.5 }, 360), 65.5)).toEqual([65.5, 80.5, 95.5, 110.5, 125.5])
})

test("a span's label avoids its marks, and drops details before it is shortened", () => {
  expect(placeLabel(["Ready · nginx:1.27", "Ready"], 0, 100, [20])).toEqual({ x: 30, text: "Ready" })
  expect(placeLabel(["Ready"], 0, 20, [])).toBeUndefined()
})

test("an action's label moves up a row instead of crossing the next action's line", () => {
  const labels = placeActionLabels(
    [
      { x: 100, text: "kubectl apply -f web.yaml" },
      { x: 120, text: "Machine crash" },
    ],
    600,
    3,
  )
  expect(labels.map(({ row, text }) => [row, text])).toEqual([
    [1, "kubectl apply -f web.yaml"],
    [0, "Machine crash"],
  ])
})

test("a tick is red by the share of its requests that failed, and one failure stays visible", () => {
  expect(tickLengths({ x: 0, total: 3, failed: 2 }, -18)).toEqual({ succeeded: -6, failed: -12 })
  expect(tickLengths({ x: 0, total: 500, failed: 1 }, 18)).toEqual({ succeeded: 15, failed: 3 })
})

test("successes are not drawn while earlier requests may still time out", () => {
  const counts = [0, 0, 1].map((failed, i) => ({ from: i, until: i + 1, succeeded: 1 - failed, failed }))
  expect(settledCounts({ counts, waitingSince: 1 })).toEqual([counts[0], counts[2]])
  expect(settledCounts({ counts })).toEqual(counts)
})
