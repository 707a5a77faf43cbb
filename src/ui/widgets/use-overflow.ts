import { useEffect, useState, type RefObject } from "react"

/** Padding at either end does not count as hidden content. */
const slackPixels = 12

/** Whether a scrolling element has content out of view, before and after what it shows. */
export function useOverflow(
  scroller: RefObject<HTMLElement | null>,
  axis: "x" | "y",
): { readonly before: boolean; readonly after: boolean } {
  const [before, setBefore] = useState(false)
  const [after, setAfter] = useState(false)
  useEffect(() => {
    const element = scroller.current
    if (!element) return undefined
    const measure = (): void => {
      const offset = axis === "x" ? element.scrollLeft : element.scrollTop
      const hidden =
        axis === "x" ? element.scrollWidth - element.clientWidth : element.scrollHeight - element.clientHeight
      setBefore(offset > slackPixels)
      setAfter(hidden - offset > slackPixels)
    }
    const observer = new ResizeObserver(measure)
    for (const each of [element, ...element.children]) observer.observe(each)
    element.addEventListener("scroll", measure)
    return () => {
      observer.disconnect()
      element.removeEventListener("scroll", measure)
    }
  }, [scroller, axis])
  return { before, after }
}
