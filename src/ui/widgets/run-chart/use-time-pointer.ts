import { useState, type PointerEvent } from "react"
import type { Interval } from "../../../worker/protocol/history.ts"
import { pointerXIn } from "../zoom.ts"
import type { TimeScale } from "./scale.ts"

export interface TimeHandlers {
  readonly onTime?: ((at: number) => void) | undefined
  readonly onZoom?: ((interval: Interval) => void) | undefined
}

interface TimePointer {
  /** The pixels that are being selected. */
  readonly selection: { readonly x: number; readonly width: number } | undefined
  readonly handlers: Partial<Record<`onPointer${"Down" | "Move" | "Up" | "Cancel"}`, (event: PointerEvent) => void>>
}

const dragPixelsMin = 8
const zoomSecondsMin = 2

/** Half of the axis, with `at` in the same place on it. */
export function zoomAround({ from, until }: Interval, at: number): Interval {
  const start = (from + at) / 2
  return { from: start, until: Math.max(start + zoomSecondsMin, (at + until) / 2) }
}

/** Tells a click on a time from a drag over an interval. */
export function useTimePointer(scale: TimeScale, { onTime, onZoom }: TimeHandlers): TimePointer {
  const [drag, setDrag] = useState<{ readonly start: number; readonly end: number }>()
  if (!onTime && !onZoom) return { selection: undefined, handlers: {} }
  const xOf = ({ clientX, currentTarget }: PointerEvent): number => pointerXIn(currentTarget, clientX)
  const width = drag ? Math.abs(drag.end - drag.start) : 0
  const selection = drag && onZoom && width >= dragPixelsMin ? { x: Math.min(drag.start, drag.end), width } : undefined
  return {
    selection,
    handlers: {
      onPointerDown(event) {
        const x = xOf(event)
        if (event.button !== 0 || x < scale.left || (event.target as Element).closest(".cursor-help")) return
        event.currentTarget.setPointerCapture(event.pointerId)
        setDrag({ start: x, end: x })
      },
      onPointerMove: (event) => drag && setDrag({ ...drag, end: xOf(event) }),
      onPointerCancel: () => setDrag(undefined),
      onPointerUp() {
        setDrag(undefined)
        if (!selection) return drag && onTime?.(scale.timeAt(drag.end))
        const from = scale.timeAt(selection.x)
        onZoom?.({ from, until: Math.max(from + zoomSecondsMin, scale.timeAt(selection.x + width)) })
      },
    },
  }
}
