import { useLayoutEffect, useRef, type ReactNode } from "react"
import { createPortal } from "react-dom"

/** A position in the window. */
export interface Anchor {
  readonly x: number
  readonly y: number
}

interface Props {
  /** Called after each layout, because a figure scrolls when it takes the focus. */
  readonly anchor: () => Anchor | undefined
  readonly time: string
  /** What a click or Enter does. */
  readonly hint: string | undefined
  readonly children: ReactNode
}

const offset = 22

/** A figure's values at one time. It lies beside its anchor, and stays within the window. */
export function ReadoutBox({ anchor, time, hint, children }: Props): ReactNode {
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const place = (): void => {
      const point = anchor()
      if (!box.current || !point) return
      const { offsetWidth: width, offsetHeight: height, style } = box.current
      const left = point.x < innerWidth * 0.6 ? point.x + offset : point.x - offset - width
      const top = Math.min(point.y + offset, innerHeight - height)
      style.translate = `${Math.round(Math.max(0, Math.min(left, innerWidth - width)))}px ${Math.round(Math.max(0, top))}px`
    }
    place()
    addEventListener("scroll", place, true)
    return () => removeEventListener("scroll", place, true)
  })
  return createPortal(
    <div
      ref={box}
      aria-hidden="true"
      className="floating pointer-events-none fixed top-0 left-0 z-50 max-w-[min(28rem,100vw)] px-2 py-1.5 text-small"
      data-testid="readout"
    >
      <p className="flex justify-between gap-4">
        <strong className="font-semibold">{time}</strong>
        {hint && <span className="text-muted">{hint}</span>}
      </p>
      {children}
    </div>,
    document.body,
  )
}
