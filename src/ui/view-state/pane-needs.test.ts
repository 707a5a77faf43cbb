// @vitest-environment jsdom
import { act, renderHook } from "@testing-library/react"
import { afterEach, expect, test, vi } from "vitest"
import { forgetPictureNeed, reportPictureNeed, trackPaneNeeds, usePaneNeeds } from "./pane-needs.ts"

afterEach(() => void vi.useRealTimers())

test("the picture's need only grows, and not while the user types", () => {
  vi.useFakeTimers()
  const stop = trackPaneNeeds()
  const { result } = renderHook(() => usePaneNeeds().pictureHeight)
  const after = (change: () => unknown) => {
    act(() => void change())
    return result.current
  }
  expect([400, 300].map((height) => after(() => reportPictureNeed(height)))).toEqual([400, 400])
  dispatchEvent(new KeyboardEvent("keydown"))
  expect([after(() => [500, 450].map(reportPictureNeed)), after(() => vi.advanceTimersByTime(2_000))]).toEqual([
    400, 500,
  ])
  expect(after(forgetPictureNeed)).toBe(0)
  stop()
})
