import { expect, test } from "vitest"
import { micros, millis } from "../../core/base/time.ts"
import { Timing } from "./timing.ts"

const nothingSeen = { interesting: false, busy: false }

function paused(wallMillis = (): number => 0): Timing {
  const timing = new Timing(wallMillis, micros(0), { until: micros(0), resume: false })
  timing.halt(micros(0))
  return timing
}

test("hurrying tests its condition every 100 ms, and plays on once it holds", () => {
  const timing = paused()
  let holds = false
  timing.hurryUntil(() => holds, micros(0))
  expect([timing.isSkipping, timing.target(micros(0), undefined)]).toEqual([true, millis(100)])
  timing.arrived(millis(100), true, nothingSeen)
  expect(timing.target(millis(100), undefined)).toBe(millis(200))
  holds = true
  timing.arrived(millis(200), true, nothingSeen)
  expect(timing.isInRealTime).toBe(true)
})

test("at a set speed it can be watched, and tests every 500 ms", () => {
  let wall = 0
  const timing = paused(() => wall)
  timing.hurryUntil(() => false, micros(0), 10)
  wall = 20
  expect([timing.isSkipping, timing.target(micros(0), undefined)]).toEqual([false, millis(200)])
  wall = 200
  timing.arrived(millis(500), true, nothingSeen)
  expect(timing.target(millis(500), undefined)).toBe(millis(1_000))
})

test("it does not replace a fast-forward", () => {
  const timing = paused()
  timing.runTo(millis(900))
  timing.hurryUntil(() => true, micros(0))
  expect([timing.isAwaitingCondition, timing.target(micros(0), undefined)]).toEqual([false, millis(900)])
})
