import { expect, test } from "vitest"
import { moveCursor, withinFigure } from "./cursor.ts"

const rows = [
  { key: "a", times: [0, 10, 20] },
  { key: "b", times: [0, 15, 20] },
]

test.each([
  ["ArrowRight", "a", 10, "a", 20],
  ["ArrowRight", "a", 20, "a", 20],
  ["ArrowDown", "a", 10, "b", 10],
  ["ArrowDown", "b", 10, "b", 10],
  ["ArrowUp", "a", 10, "a", 10],
  ["ArrowRight", "b", 10, "b", 15],
  ["ArrowLeft", "b", 10, "b", 0],
  ["Home", "b", 15, "b", 0],
  ["End", "b", 0, "b", 20],
])("%s moves from row %s at %d to row %s at %d", (key, row, at, toRow, toTime) => {
  expect(moveCursor(rows, { row, at }, key)).toEqual({ row: toRow, at: toTime })
})

test("a page is a tenth of the row, and Tab is left to the browser", () => {
  const long = [{ key: "a", times: Array.from({ length: 50 }, (_, i) => i) }]
  expect(moveCursor(long, { row: "a", at: 20 }, "PageUp")?.at).toBe(25)
  expect(moveCursor(long, { row: "a", at: 2 }, "PageDown")?.at).toBe(0)
  expect(moveCursor(long, { row: "a", at: 2 }, "Tab")).toBeUndefined()
})

test("a cursor whose row and time have gone returns to the figure", () => {
  expect(withinFigure(rows, { row: "gone", at: -5 }, 0, 20)).toEqual({ row: "a", at: 0 })
})
