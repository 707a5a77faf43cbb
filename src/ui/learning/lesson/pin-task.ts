/** Two lines of the text must remain above a pinned task. */
const textPixelsMin = 48
const paddingPixels = 4

/**
 * A ref for a task's band. If the text before it is too long for both, the task's first paragraph sticks to the foot of
 * the reading area, and the text scrolls behind it. `--pinned-height` tells that area how much of it is covered.
 */
export function pinTask(band: HTMLElement | null): (() => void) | undefined {
  const scroller = band?.closest("[data-scroller]")
  const area = scroller?.parentElement
  const text = band?.previousElementSibling
  if (!band || !scroller || !area || !text) return undefined
  const update = (): void => {
    const statement = band.querySelector("p, li > button")
    if (!statement) return
    const { top, height } = band.getBoundingClientRect()
    const pinnedPixels = statement.getBoundingClientRect().bottom + paddingPixels - top
    const hasRoom = scroller.clientHeight - pinnedPixels >= textPixelsMin
    band.style.bottom = hasRoom ? `${pinnedPixels - height}px` : ""

    const pinnedTop = band.getBoundingClientRect().top
    const coversText = text.clientHeight > 0 && text.getBoundingClientRect().bottom > pinnedTop + 1
    const coveredPixels = coversText ? Math.max(0, scroller.getBoundingClientRect().bottom - pinnedTop) : 0
    area.style.setProperty("--pinned-height", `${coveredPixels}px`)
  }
  const observer = new ResizeObserver(update)
  for (const each of [scroller, text, band]) observer.observe(each)
  const listening = new AbortController()
  for (const type of ["scroll", "focusin", "focusout"])
    scroller.addEventListener(type, update, { signal: listening.signal })
  return () => {
    observer.disconnect()
    listening.abort()
    band.style.bottom = ""
    area.style.removeProperty("--pinned-height")
  }
}
