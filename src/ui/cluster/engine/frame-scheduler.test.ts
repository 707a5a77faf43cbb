import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { millis, seconds } from "../../../core/base/time.ts"
import { FrameScheduler, type Playback } from "./frame-scheduler.ts"

const realTime: Playback = { now: seconds(70), playing: true, skipping: false, speed: 1 }

let callbacks: (() => void)[] = []
/** Runs the pending animation frame callbacks. */
const runAnimationFrame = (): void => callbacks.splice(0).forEach((each) => each())

beforeEach(() => {
  vi.useFakeTimers()
  callbacks = []
  vi.stubGlobal("requestAnimationFrame", (callback: () => void) => void callbacks.push(callback))
})
afterEach(() => {
  vi.useRealTimers()
})

test("polls once on the next animation frame, however often that is requested", () => {
  const poll = vi.fn()
  const scheduler = new FrameScheduler(poll, () => realTime)
  scheduler.soon()
  scheduler.soon()
  runAnimationFrame()
  expect(poll).toHaveBeenCalledTimes(1)
})

test("waits before requesting another animation frame while idle", () => {
  const poll = vi.fn()
  new FrameScheduler(poll, () => realTime).soon()
  runAnimationFrame()
  vi.advanceTimersByTime(90)
  expect(callbacks).toHaveLength(0)
  vi.advanceTimersByTime(20)
  runAnimationFrame()
  expect(poll).toHaveBeenCalledTimes(2)
})

test("polls a booting cluster less often, but on the next animation frame if requested", () => {
  const scheduler = new FrameScheduler(vi.fn(), () => ({ ...realTime, now: seconds(1), skipping: true }))
  scheduler.soon()
  runAnimationFrame()
  vi.advanceTimersByTime(500)
  expect(callbacks).toHaveLength(0)
  scheduler.soon()
  expect(callbacks).toHaveLength(1)
})

test.each([
  ["in real time", realTime, 20],
  ["at a higher speed", { ...realTime, speed: 5 }, 100],
  ["while paused", { ...realTime, playing: false }, 10],
])("polls at a steady rate %s once nothing changes", (_, playback, pollsInTenSeconds) => {
  const poll = vi.fn()
  const run = (spanMillis: number): void => {
    for (let elapsed = 0; elapsed < spanMillis; elapsed += 10) {
      runAnimationFrame()
      vi.advanceTimersByTime(10)
    }
  }
  new FrameScheduler(poll, () => playback).soon()
  run(3_000)
  poll.mockClear()
  run(10_000)
  expect(poll).toHaveBeenCalledTimes(pollsInTenSeconds)
})

test("polls an idle cluster once in each simulated second, and at once after a change", () => {
  let elapsedMillis = 70_430
  const polledAt: number[] = []
  const scheduler: FrameScheduler = new FrameScheduler(
    () => {
      polledAt.push(elapsedMillis)
      scheduler.atNextSecond()
    },
    () => ({ ...realTime, now: millis(elapsedMillis) }),
  )
  scheduler.soon()
  for (; elapsedMillis < 75_500; elapsedMillis += 10) {
    runAnimationFrame()
    vi.advanceTimersByTime(10)
  }
  scheduler.soon()
  runAnimationFrame()
  expect(polledAt.slice(-5)).toEqual([72_000, 73_000, 74_000, 75_000, 75_500])
})

test("at rest, waits five seconds even after a change", () => {
  const scheduler = new FrameScheduler(vi.fn(), () => realTime)
  scheduler.soon()
  runAnimationFrame()
  scheduler.rest()
  vi.advanceTimersByTime(4_999)
  expect(callbacks).toHaveLength(0)
  vi.advanceTimersByTime(1)
  expect(callbacks).toHaveLength(1)
})

test("asks for no animation frame between changes while it is in sight, and stops when it is not", () => {
  const poll = vi.fn()
  let isInSight = true
  new FrameScheduler(
    poll,
    () => realTime,
    () => isInSight,
  ).soon()
  runAnimationFrame()
  vi.advanceTimersByTime(300)
  expect([poll.mock.calls.length, callbacks.length]).toEqual([4, 0])
  isInSight = false
  vi.advanceTimersByTime(10_000)
  expect([poll.mock.calls.length, callbacks.length]).toEqual([4, 1])
})
