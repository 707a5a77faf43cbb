import { useCallback, useState } from "react"

/** The width or height of the element that gets the returned ref. It is 0 until that has been laid out. */
export function useSize(
  dimension: "clientWidth" | "clientHeight",
): readonly [size: number, ref: (element: HTMLElement | null) => () => void] {
  const [size, setSize] = useState(0)
  const ref = useCallback(
    (element: HTMLElement | null) => {
      const measure = (): void => setSize(element?.[dimension] ?? 0)
      const observer = new ResizeObserver(measure)
      if (element) observer.observe(element)
      measure()
      return () => observer.disconnect()
    },
    [dimension],
  )
  return [size, ref]
}
