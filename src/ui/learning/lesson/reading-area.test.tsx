// @vitest-environment jsdom
import { act, fireEvent, render, screen } from "@testing-library/react"
import { expect, onTestFinished, test, vi } from "vitest"
import { setElementSize, setUpComponents } from "../../../dev/page-testing/components.ts"
import { holdInView } from "../../platform/scroll.ts"
import { ReadingArea } from "./reading-area.tsx"

setUpComponents()

test("after “Read on”, a step that is still settling does not scroll back @medium", async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  setElementSize(390, 300)
  vi.spyOn(Element.prototype, "scrollHeight", "get").mockReturnValue(900)
  const scrollBy = vi.fn()
  Element.prototype.scrollBy = scrollBy
  render(
    <ReadingArea>
      <p ref={holdInView}>A long step</p>
    </ReadingArea>,
  )
  await act(() => vi.advanceTimersByTimeAsync(100))
  scrollBy.mockClear()

  fireEvent.scroll(document.querySelector("[data-scroller]")!)
  fireEvent.click(screen.getByRole("button", { name: "Read on" }))
  await act(() => vi.advanceTimersByTimeAsync(1_000))
  expect(scrollBy).toHaveBeenCalledTimes(1)
})
