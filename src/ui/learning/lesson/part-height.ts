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
  return () => {
    observer.disconnect()
    cancelAnimationFrame(frame)
  }
}
