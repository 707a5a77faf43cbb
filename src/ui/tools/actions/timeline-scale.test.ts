import { expect, test } from "vitest"
import { micros, minutes, seconds } from "../../../core/base/time.ts"
import { densityOf } from "../../stage/timeline/density.ts"
import { timeAt, timeOfKey, positionOf, spanOf, trackScale } from "./timeline-scale.ts"

test("the present stays near the end of the track, which rarely grows", () => {
  const spans = new Set<number>()
  for (let second = 60; second <= 36_000; second += 7) {
    const span = spanOf(seconds(second))
    spans.add(span)
    expect(positionOf(seconds(second), trackScale(span))).toBeGreaterThan(0.75)
    expect(positionOf(seconds(second), trackScale(span))).toBeLessThan(1)
  }
  expect(spans.size).toBeLessThan(32)
})

test("converts between positions and times, never beyond the present", () => {
  const span = trackScale(minutes(10))
  expect(positionOf(timeAt(0.25, span, minutes(8)), span)).toBe(0.25)
  expect(timeAt(0.95, span, minutes(8))).toBe(minutes(8))
  expect(timeAt(-0.1, span, minutes(8))).toBe(0)
})

test("a chart's period gets most of the track, and every other time stays within reach", () => {
  const scale = trackScale(seconds(1_000), { from: 400, until: 420 })
  const times = [0, 200, 400, 410, 420, 1_000].map(seconds)
  const positions = times.map((at) => positionOf(at, scale))
  expect(positions).toEqual([0, 0.075, 0.15, 0.5, 0.85, 1])
  expect(positions.map((position) => timeAt(position, scale, seconds(1_000)))).toEqual(times)
  expect(trackScale(seconds(50), { from: 10, until: 100 })).toMatchObject({ left: 0.1, right: 1 })
})

test.each([
  ["ArrowLeft", false, 59],
  ["ArrowRight", false, 61],
  ["ArrowLeft", true, 50],
  ["ArrowRight", true, 70],
  ["PageDown", false, 0],
  ["PageUp", false, 90],
  ["Home", false, 0],
  ["End", false, 90],
  ["a", false, undefined],
] as const)("%s with shift %s seeks to second %s", (key, shift, to) => {
  expect(timeOfKey(key, shift, seconds(60), seconds(90))).toBe(to === undefined ? undefined : seconds(to))
})

test("density is the square root of activity for any bucket width, and idle time has no bars", () => {
  expect(densityOf({ widthMicros: seconds(1), counts: [100, 0, 25, 0] }, trackScale(seconds(4)), 16)).toEqual([
    1, 0, 0.5, 0,
  ])
  expect(densityOf({ widthMicros: seconds(2), counts: [100, 0] }, trackScale(seconds(4)), 16)).toEqual([1, 1, 0, 0])
  expect(densityOf({ widthMicros: seconds(1), counts: [3, 3, 0, 0] }, trackScale(seconds(4)), 8)).toEqual([1, 0])
  expect(densityOf({ widthMicros: seconds(1), counts: [0, 0] }, trackScale(micros(2_000_000)), 8)).toEqual([0, 0])
})
