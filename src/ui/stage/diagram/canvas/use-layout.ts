import { useLayoutEffect, useMemo, useState, type RefCallback } from "react"
import { equalJson, type Json } from "../../../../core/base/json.ts"
import { useDiagramView } from "../../../view-state/diagram-view.ts"
import { useText } from "../../../widgets/text.ts"
import { useDisplay } from "../direction.ts"
import { layOut, type Layout, type Subject } from "../layout/layout.ts"
import type { Size } from "../../../widgets/rect.ts"
import { geometryOf, type Geometry } from "./geometry.ts"
import { useTextSpacing } from "./use-text-spacing.ts"

const isEqual = (a: unknown, b: unknown): boolean => equalJson(a as Json, b as Json)

/** The size of an element; undefined while it has none. */
export function useSize(): readonly [RefCallback<HTMLElement>, Size | undefined] {
  const [element, setElement] = useState<HTMLElement | null>(null)
  const [size, setSize] = useState<Size>()
  useLayoutEffect(() => {
    if (!element) return undefined
    const read = (): void => {
      const next = { width: element.clientWidth, height: element.clientHeight }
      if (next.width > 0 && next.height > 0) setSize((before) => (isEqual(before, next) ? before : next))
    }
    const observer = new ResizeObserver(read)
    observer.observe(element)
    read()
    return () => observer.disconnect()
  }, [element])
  return [setElement, size]
}

interface Result {
  readonly layout: Layout
  /** Keeps its identity while nothing moves. */
  readonly geometry: Geometry
}

/** Returns a function that runs a computation with the result of the previous one. */
function useWithPrevious<T>(): (compute: (previous: T | undefined) => T) => T {
  const [withPrevious] = useState(() => {
    let last: T | undefined
    return (compute: (previous: T | undefined) => T): T => (last = compute(last))
  })
  return withPrevious
}

const plainGeometry = (geometry: Geometry): unknown => ({ ...geometry, rects: [...geometry.rects] })

/** Lays a view out, starting from its previous layout. */
export function useLayout(subject: Subject, { width, height }: Size): Result {
  const t = useText()
  const display = useDisplay()
  const { letter, word, isRounded } = useTextSpacing()
  // A new generation forgets where the cards were.
  const generation = `${useDiagramView(({ layoutGeneration }) => layoutGeneration)} ${letter} ${word} ${isRounded}`
  const withPrevious = useWithPrevious<Result & { readonly generation: string }>()
  return useMemo(
    () =>
      withPrevious((before) => {
        const layout = layOut(subject, before?.generation === generation ? before.layout : undefined, {
          t,
          display,
          pane: { width, height },
        })
        const geometry = geometryOf(layout)
        const isUnmoved = before !== undefined && isEqual(plainGeometry(before.geometry), plainGeometry(geometry))
        return { layout, geometry: isUnmoved ? before.geometry : geometry, generation }
      }),
    [withPrevious, subject, t, display, width, height, generation],
  )
}

/** Replaces each item that equals its previous version with that one, so that React Flow does not render it again. */
export function useReused<T extends { readonly id: string }>(items: T[]): T[] {
  const withPrevious = useWithPrevious<T[]>()
  return useMemo(
    () =>
      withPrevious((previous = []) => {
        const byId = new Map(previous.map((item) => [item.id, item]))
        const next = items.map((item) => (isEqual(byId.get(item.id), item) ? (byId.get(item.id) ?? item) : item))
        return next.length === previous.length && next.every((item, i) => item === previous[i]) ? previous : next
      }),
    [withPrevious, items],
  )
}
