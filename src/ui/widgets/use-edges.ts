import { useCallback, useState } from "react"
import type { Edges } from "../view-state/time-axis.ts"

/** Where the element that gets the returned ref was when its size last changed. Undefined while it is hidden. */
export function useEdges(): readonly [edges: Edges | undefined, ref: (element: HTMLElement | null) => () => void] {
  const [edges, setEdges] = useState<Edges>()
  const ref = useCallback((element: HTMLElement | null) => {
    const measure = (): void => {
      const { left = 0, right = 0 } = element?.getBoundingClientRect() ?? {}
      setEdges(right > left ? { left, right } : undefined)
    }
    const observer = new ResizeObserver(measure)
    if (element) observer.observe(element)
    measure()
    return () => observer.disconnect()
  }, [])
  return [edges, ref]
}
