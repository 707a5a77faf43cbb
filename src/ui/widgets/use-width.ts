import { useCallback, useState } from "react"

/** The width of the element that gets the returned ref. It is 0 until that has been laid out. */
export function useWidth(): readonly [width: number, ref: (element: HTMLElement | null) => () => void] {
  const [width, setWidth] = useState(0)
  const ref = useCallback((element: HTMLElement | null) => {
    const measure = (): void => setWidth(element?.clientWidth ?? 0)
    const observer = new ResizeObserver(measure)
    if (element) observer.observe(element)
    measure()
    return () => observer.disconnect()
  }, [])
  return [width, ref]
}
