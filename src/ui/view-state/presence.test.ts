// @vitest-environment jsdom
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { setPresenting } from "./diagram-view.ts"
import { endLecture, startLectureTask } from "./lecture.ts"
import { isResting, noteClusterChange, restAfterMillis, resultsWithinMillis, watchPresence } from "./presence.ts"

let stopWatching: () => void

beforeEach(() => {
  vi.useFakeTimers()
  stopWatching = watchPresence()
})
afterEach(() => {
  stopWatching()
  vi.useRealTimers()
})

function restsAfter(millis: number): boolean {
  vi.advanceTimersByTime(millis)
  return isResting()
}

test("motion rests a minute after the last input, with no timer left", () => {
  vi.advanceTimersByTime(40_000)
  document.body.dispatchEvent(new Event("pointermove"))
  expect([restsAfter(restAfterMillis - 1), restsAfter(1), vi.getTimerCount()]).toEqual([false, true, 0])
})

test.each(["pointermove", "pointerdown", "keydown", "wheel", "focusin"])("%s wakes it for another minute", (type) => {
  vi.advanceTimersByTime(restAfterMillis)
  document.body.dispatchEvent(new Event(type))
  expect([isResting(), restsAfter(restAfterMillis)]).toEqual([false, true])
})

test.each([
  ["a presentation", () => setPresenting(true), () => setPresenting(false)],
  ["a lecture", () => startLectureTask({ type: "lecture" }), endLecture],
])("it does not rest during %s", (_, start, end) => {
  start()
  expect(restsAfter(60 * restAfterMillis)).toBe(false)
  end()
  expect(restsAfter(restAfterMillis)).toBe(true)
})

test("a change in the cluster wakes it only while that can be the result of an input", () => {
  vi.advanceTimersByTime(6 * restAfterMillis)
  noteClusterChange()
  expect([isResting(), restsAfter(resultsWithinMillis)]).toEqual([false, true])
  noteClusterChange()
  expect(isResting()).toBe(true)
})

test("it never rests where presence is not watched", () => {
  stopWatching()
  noteClusterChange()
  expect(restsAfter(2 * restAfterMillis)).toBe(false)
})
