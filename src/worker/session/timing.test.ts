import { describe, expect, it, test } from "vitest"
import { seconds, type Micros } from "../../core/base/time.ts"
import { firstMinute, Timing } from "./timing.ts"

const at = (second: number): Micros => seconds(second)
const quiet = { interesting: false, busy: false }

/** The timing of a paused cluster that has run its first minute. */
function opened(): Timing {
  const timing = new Timing(() => 0, at(0), firstMinute)
  timing.pace(false, 1, at(0))
  expect(timing.target(at(0), undefined)).toBe(at(60))
  timing.arrived(at(60), true, quiet)
  expect(timing.isRunning).toBe(false)
  return timing
}

test("a run until a condition plays at the requested speed, and pauses when the condition is true", () => {
  let wall = 0
  const timing = new Timing(() => wall, at(0), firstMinute)
  timing.pace(false, 1, at(0))
  timing.arrived(at(60), true, quiet)
  let holds = false
  timing.runUntil(() => holds, at(600), at(60), 20)
  expect([timing.isSkipping, timing.isAwaitingCondition, timing.playback.playing]).toEqual([false, true, true])
  wall = 4
  expect(timing.target(at(60), undefined)).toBe(at(60.08))
  timing.arrived(at(60.08), true, quiet)
  holds = true
  timing.arrived(at(60.09), true, quiet)
  expect(timing.isAwaitingCondition).toBe(true)
  wall = 50
  expect(timing.target(at(60.09), undefined)).toBe(at(60.1))
  timing.arrived(at(60.1), true, quiet)
  expect([timing.isAwaitingCondition, timing.isRunning]).toEqual([false, false])
})

describe("a fast-forward (a skip)", () => {
  it("to a time reports whether playback will resume, so that changing speed on the way does not pause it", () => {
    const timing = new Timing(() => 0, at(0), firstMinute)
    expect(timing.playback).toMatchObject({ playing: true, skipping: true })
    timing.pace(timing.playback.playing, 10, at(2))
    timing.arrived(at(60), true, quiet)
    expect(timing.isRunning).toBe(true)
  })

  it("to an interesting event pauses at that event, or after an hour without one", () => {
    const timing = opened()
    timing.skip("interesting", at(60))
    expect(timing.target(at(60), undefined)).toBe(at(3_660))
    expect(timing.arrived(at(70), false, { interesting: false, busy: true })).toBeUndefined()
    expect(timing.isSkipping).toBe(true)
    expect(timing.arrived(at(80), false, { interesting: true, busy: true })).toBeUndefined()
    expect([timing.isSkipping, timing.isRunning]).toEqual([false, false])
    timing.skip("interesting", at(80))
    expect(timing.arrived(at(3_680), true, quiet)).toBe("interesting")
    expect(timing.isRunning).toBe(false)
  })

  it("over idle time resumes at the learner's speed if it was playing", () => {
    const timing = opened()
    timing.pace(true, 5, at(60))
    timing.skip("busy", at(60))
    expect(timing.arrived(at(90), false, { interesting: false, busy: true })).toBeUndefined()
    expect(timing.playback).toMatchObject({ playing: true, skipping: false })
  })

  it("over idle time ends after ten minutes without activity", () => {
    const timing = opened()
    timing.skip("busy", at(60))
    expect(timing.target(at(60), undefined)).toBe(at(660))
    expect(timing.arrived(at(600), false, quiet)).toBeUndefined()
    expect(timing.arrived(at(660), true, quiet)).toBe("busy")
    expect([timing.isSkipping, timing.isRunning]).toEqual([false, false])
  })

  it("ends the slow motion that follows an action, and no action starts slow motion during a skip or a pause", () => {
    const timing = opened()
    timing.acted(true, at(60))
    expect(timing.isFollowing).toBe(false)
    timing.pace(true, 1, at(60))
    timing.acted(true, at(60))
    expect(timing.isFollowing).toBe(true)
    timing.skip("busy", at(60))
    expect(timing.isFollowing).toBe(false)
    timing.acted(true, at(61))
    expect(timing.isFollowing).toBe(false)
  })
})
