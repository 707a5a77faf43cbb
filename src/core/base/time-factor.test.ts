import { expect, test } from "vitest"
import { parseTimeFactor } from "./time-factor.ts"
import { extendedLimit } from "./time-limit.ts"
import { minutes } from "./time.ts"

test("a factor is a plain number from 1 to 10", () => {
  expect(["1", "1.33", "2.0", "10"].map(parseTimeFactor)).toEqual([1, 1.33, 2, 10])
  const bad = ["", "0.99", "10.01", "1.333", "1,5", "150%", "2x", "-2", "1e1", "0x2", " 2", "Infinity", "untimed"]
  expect(bad.filter((text) => parseTimeFactor(text) !== undefined)).toEqual([])
})

test("a factor extends no limit beyond ten hours, and shortens none", () => {
  expect([40, 500, 700].map((limit) => extendedLimit(minutes(limit), 1.5))).toEqual([60, 600, 700].map(minutes))
})
