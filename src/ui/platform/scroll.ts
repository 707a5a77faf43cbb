const marginPixels = 12
const settlingMillis = 400

/** What each scroller was last asked to show. Only that element still moves it. */
const targets = new WeakMap<Element, HTMLElement>()

/**
 * A ref for feedback that appears in a `[data-scroller]`. It scrolls as little as it can, and shows the start of an
 * element that does not fit. The element's own `scrollIntoView` would also scroll the page around an embed.
 */
export function scrollIntoView(element: HTMLElement | null): void {
  const scroller = element?.closest("[data-scroller]")
  if (!element || !scroller || element.parentElement?.closest("[data-no-autoscroll]")) return
  targets.set(scroller, element)
  scrollToTarget(element)
}

/** Scrolls at the reader's request. The element that was last brought into view no longer pulls the scroller back. */
export function scrollForReader(scroller: Element, pixels: number): void {
  targets.delete(scroller)
  scroller.scrollBy({ top: pixels })
}

function scrollToTarget(element: HTMLElement | null): void {
  const scroll = (): void => {
    const scroller = element?.closest("[data-scroller]")
    if (!element || !scroller || targets.get(scroller) !== element) return
    // An empty outcome is not displayed, and would report its place as the top of the window.
    const shown = element.getClientRects().length > 0 ? element : element.parentElement
    if (!shown) return
    // This puts a pinned task at its place in the text.
    scroller.toggleAttribute("data-measuring", true)
    const [inner, outer] = [shown.getBoundingClientRect(), scroller.getBoundingClientRect()]
    scroller.toggleAttribute("data-measuring", false)
    const margin = "part" in element.dataset ? 0 : marginPixels
    const below = Math.max(0, inner.bottom + margin - outer.bottom)
    scroller.scrollBy({ top: Math.min(below, inner.top - margin - outer.top) })
  }
  // The buttons below the scroller change in the same render, and an editor above it a little later.
  requestAnimationFrame(scroll)
  if (element) setTimeout(scroll, settlingMillis)
}

/** Like `scrollIntoView`, and again whenever the text or the scroller changes size, until the reader uses the scroller. */
export function holdInView(element: HTMLElement | null): () => void {
  scrollIntoView(element)
  const observer = new ResizeObserver(() => scrollToTarget(element))
  const holding = new AbortController()
  const release = (): void => {
    observer.disconnect()
    holding.abort()
  }
  const scroller = element?.closest("[data-scroller]")
  if (scroller) for (const each of [scroller, ...scroller.children]) observer.observe(each)
  for (const type of ["wheel", "pointerdown", "keydown"])
    scroller?.addEventListener(type, release, { signal: holding.signal, passive: true, capture: true })
  return release
}

/** A ref for a message that takes its room from a lesson's text. It leaves a reader alone who is using that text. */
export function showTaskAbove(message: HTMLElement | null): (() => void) | undefined {
  const task = message?.closest("[data-lesson]")?.querySelector<HTMLElement>("[data-task] .task-statement")
  const isInUse = task?.closest("[data-task]")?.contains(document.activeElement)
  return task && !isInUse ? holdInView(task) : undefined
}
