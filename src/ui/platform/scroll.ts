const marginPixels = 12
const settlingMillis = 400

/**
 * A ref for feedback that appears in a `[data-scroller]`. It scrolls as little as it can, and shows the start of an
 * element that does not fit. The element's own `scrollIntoView` would also scroll the page around an embed.
 */
export function scrollIntoView(element: HTMLElement | null): void {
  const scroll = (): void => {
    const scroller = element?.closest("[data-scroller]")
    if (!element || !scroller) return
    const [inner, outer] = [element.getBoundingClientRect(), scroller.getBoundingClientRect()]
    const below = Math.max(0, inner.bottom + marginPixels - outer.bottom)
    scroller.scrollBy({ top: Math.min(below, inner.top - marginPixels - outer.top) })
  }
  // The buttons below the scroller change in the same render, and an editor above it a little later.
  requestAnimationFrame(scroll)
  if (element) setTimeout(scroll, settlingMillis)
}

/** Like `scrollIntoView`, and again whenever its siblings grow, until the reader uses the scroller. */
export function holdInView(element: HTMLElement | null): () => void {
  const observer = new ResizeObserver(() => scrollIntoView(element))
  const holding = new AbortController()
  const release = (): void => {
    observer.disconnect()
    holding.abort()
  }
  if (element?.parentElement) observer.observe(element.parentElement)
  for (const type of ["wheel", "pointerdown", "keydown"])
    element
      ?.closest("[data-scroller]")
      ?.addEventListener(type, release, { signal: holding.signal, passive: true, capture: true })
  return release
}

/** Call this before a `[data-scroller]` shrinks. An element that the reader has not reached yet is left alone. */
export function keepInView(element: HTMLElement | null): void {
  const scroller = element?.closest("[data-scroller]")
  if (element && scroller && element.getBoundingClientRect().top < scroller.getBoundingClientRect().bottom)
    scrollIntoView(element)
}
