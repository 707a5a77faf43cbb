import { expect, test } from "vitest"
import { parseHistory, appendLine } from "./history.ts"

test("skips consecutive duplicates and lines that start with a space", () => {
  expect(["a", "a", "  ", " secret", "b", "a"].reduce(appendLine, [] as readonly string[])).toEqual(["a", "b", "a"])
})

test("limits the number and total length of lines, keeping the newest", () => {
  const many = Array.from({ length: 700 }, (_, i) => `line ${i}`).reduce(appendLine, [] as readonly string[])
  expect([many.length, many.at(-1)]).toEqual([500, "line 699"])
  const long = Array.from({ length: 60 }, (_, i) => `${i} ${"x".repeat(9_000)}`).reduce(
    appendLine,
    [] as readonly string[],
  )
  expect(long.join("").length).toBeLessThanOrEqual(200_000)
  expect(long.at(-1)).toMatch(/^59 /)
})

test("reads damaged storage as an empty history", () => {
  expect(parseHistory("{")).toEqual([])
  expect(parseHistory('["a", 3, null, "b"]')).toEqual(["a", "b"])
  expect(parseHistory(JSON.stringify(["x".repeat(200_001)]))).toEqual([])
})
