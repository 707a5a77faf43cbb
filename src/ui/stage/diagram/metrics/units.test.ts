import { expect, test } from "vitest"
import { valueText } from "./units.ts"

test.each([
  [0, "number", "0"],
  [-12_345, "number", "-12.3k"],
  [19.987, "rate", "20/s"],
  [1 / 3, "ratio", "33.3%"],
  [0.0001, "ratio", "0.01%"],
  [0.00475, "seconds", "4.75 ms"],
  [2.5, "seconds", "2.5 s"],
  [0.25, "cores", "250m"],
  [1.5, "cores", "1.5"],
  [128 * 2 ** 20, "bytes", "128Mi"],
  [1_023 * 2 ** 20, "bytes", "1023Mi"],
] as const)("%d as %s reads %s", (value, unit, text) => expect(valueText(value, unit)).toBe(text))
