import { expect, test } from "vitest"
import { speedAway, speedIndex, speeds, speedText } from "./speed.ts"

test("speeds range evenly from 1/1,000 to 1,000, and are clamped at both ends", () => {
  expect([speedText(speeds[0] ?? 0), speedText(1), speedText(speeds.at(-1) ?? 0)]).toEqual(["1/1,000×", "1×", "1,000×"])
  speeds.forEach((speed, i) => expect(speedIndex(speed)).toBe(i))
  for (let i = 1; i < speeds.length; i++) expect((speeds[i] ?? 0) / (speeds[i - 1] ?? 1)).toBeCloseTo(2.25, 0)
  expect(speedAway(1, 1)).toBe(2)
  expect(speedAway(1000, 1)).toBe(1000)
  expect(speedAway(1 / 1000, -1)).toBe(1 / 1000)
})
