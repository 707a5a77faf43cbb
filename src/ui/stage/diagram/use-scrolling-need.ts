import { useEffect, type RefObject } from "react"

/**
 * Reports the height that the diagram's pane would need for an element in it not to scroll, or 0 once that may have
 * changed. `content` must change when the element gets other children.
 */
export function useScrollingNeed(
  scroller: RefObject<HTMLElement | null>,
  report: (height: number) => void,
  content: string | number | undefined,
): void {
  useEffect(() => {
    const [element, area] = [scroller.current, scroller.current?.closest("[data-diagram-area]")]
    if (!element || !area || content === undefined) return undefined
    let width = element.offsetWidth
    const observer = new ResizeObserver(() => {
      const shortfall = element.scrollHeight - element.clientHeight
      if (shortfall > 0) report(area.clientHeight + shortfall)
      // Wider content may be less high. If it is not, it asks again.
      else if (element.offsetWidth > width) report(0)
      width = element.offsetWidth
    })
    for (const each of [element, ...element.children]) observer.observe(each)
    return () => {
      observer.disconnect()
      report(0)
    }
  }, [scroller, report, content])
}
