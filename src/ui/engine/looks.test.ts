import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { Looks } from "./looks.ts"

let pictures: (() => void)[] = []
/** Runs the pending animation frame callbacks. */
const picture = (): void => pictures.splice(0).forEach((each) => each())

beforeEach(() => {
  vi.useFakeTimers()
  pictures = []
  vi.stubGlobal("requestAnimationFrame", (callback: () => void) => void pictures.push(callback))
})
afterEach(() => {
  vi.useRealTimers()
})

test("polls once on the next animation frame, however often that is requested", () => {
  const look = vi.fn()
  const looks = new Looks(look, () => false)
  looks.soon()
  looks.soon()
  picture()
  expect(look).toHaveBeenCalledTimes(1)
})

test("waits before requesting another animation frame while idle", () => {
  const look = vi.fn()
  new Looks(look, () => false).soon()
  picture()
  vi.advanceTimersByTime(90)
  expect(pictures).toHaveLength(0)
  vi.advanceTimersByTime(20)
  picture()
  expect(look).toHaveBeenCalledTimes(2)
})

test("polls a booting cluster less often, but immediately on request", () => {
  const looks = new Looks(vi.fn(), () => true)
  looks.soon()
  picture()
  vi.advanceTimersByTime(500)
  expect(pictures).toHaveLength(0)
  looks.soon()
  expect(pictures).toHaveLength(1)
})
