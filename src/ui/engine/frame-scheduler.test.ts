import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { FrameScheduler } from "./frame-scheduler.ts"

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
  const scheduler = new FrameScheduler(poll, () => false)
  scheduler.soon()
  scheduler.soon()
  runAnimationFrame()
  expect(poll).toHaveBeenCalledTimes(1)
})

test("waits before requesting another animation frame while idle", () => {
  const poll = vi.fn()
  new FrameScheduler(poll, () => false).soon()
  runAnimationFrame()
  vi.advanceTimersByTime(90)
  expect(callbacks).toHaveLength(0)
  vi.advanceTimersByTime(20)
  runAnimationFrame()
  expect(poll).toHaveBeenCalledTimes(2)
})

test("polls a booting cluster less often, but immediately on request", () => {
  const scheduler = new FrameScheduler(vi.fn(), () => true)
  scheduler.soon()
  runAnimationFrame()
  vi.advanceTimersByTime(500)
  expect(callbacks).toHaveLength(0)
  scheduler.soon()
  expect(callbacks).toHaveLength(1)
})
