// @vitest-environment jsdom
import { act, renderHook } from "@testing-library/react"
import { afterEach, expect, test, vi } from "vitest"
import { reportPictureNeed, trackPaneNeeds, usePaneNeeds } from "./pane-needs.ts"
import { arrangePanes } from "./settings.ts"

afterEach(() => void vi.useRealTimers())

test("the picture's need only grows during a step, and not while the user types", () => {
  vi.useFakeTimers()
  const stop = trackPaneNeeds()
  const { result } = renderHook(() => usePaneNeeds().pictureHeight)
  const after = (change: () => unknown) => {
    act(() => void change())
    return result.current
  }
  expect([400, 300].map((height) => after(() => reportPictureNeed(height)))).toEqual([400, 400])
  dispatchEvent(new KeyboardEvent("keydown"))
  expect([after(() => reportPictureNeed(500)), after(() => vi.advanceTimersByTime(2_000))]).toEqual([400, 500])
  expect(after(() => arrangePanes("lesson"))).toBe(0)
  stop()
})
