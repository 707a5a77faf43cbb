/** For the line above an outcome, which links to its trial. */
const leadInPixels = 42

/**
 * Keeps `--part-height` at what there is to read now: the part, or its outcome once it has one. A phone gives the rest
 * of its screen to the diagram.
 */
export function reportHeight(part: HTMLElement | null): () => void {
  const scroller = part?.closest<HTMLElement>("[data-scroller]")
  if (!part || !scroller) return () => undefined
  const report = (): void => {
    const outcome = part.querySelector<HTMLElement>("[data-task-result]:not(:empty)")
    const pixels = Math.min(part.offsetHeight, (outcome?.offsetHeight ?? Infinity) + leadInPixels)
    scroller.style.setProperty("--part-height", `${pixels}px`)
  }
  let frame = 0
  // An observer must not resize an ancestor in the same frame.
  const observer = new ResizeObserver(() => (frame = requestAnimationFrame(report)))
  observer.observe(part)
  const stopKeeping = keepInView(part, scroller)
  return () => {
    stopKeeping()
    observer.disconnect()
    cancelAnimationFrame(frame)
  }
}

/**
 * A reading area that has room for earlier parts shows them. When it shrinks again, as on a phone's return from the
 * terminal to the diagram, they must give way, and not the current part.
 */
function keepInView(part: HTMLElement, scroller: HTMLElement): () => void {
  let height = scroller.clientHeight
  const observer = new ResizeObserver(() => {
    const wasAtEnd = scroller.scrollTop + height >= scroller.scrollHeight - 1
    const abovePart = part.getBoundingClientRect().top - scroller.getBoundingClientRect().top
    if (wasAtEnd) scroller.scrollTop += Math.max(0, Math.min(height - scroller.clientHeight, abovePart))
    height = scroller.clientHeight
  })
  observer.observe(scroller)
  return () => observer.disconnect()
}
