// A bar on the builder's timeline, which the pointer and the keyboard move and resize.
import { useRef, type KeyboardEvent, type PointerEvent, type ReactNode } from "react"
import { t } from "./builder-text.ts"
import { endGesture } from "./draft-store.ts"
import { durationText } from "./spec.ts"

/** Times are in seconds. */
export interface Bar {
  readonly name: string
  readonly text: string
  readonly look: "fault" | "action" | "goal" | "solution"
  readonly start: number
  /** 0 for an instant, and undefined if it has no end. */
  readonly length: number | undefined
  readonly isSelected: boolean
  readonly select: () => void
  readonly remove: () => void
  readonly move?: ((start: number) => void) | undefined
  readonly resize?: ((length: number) => void) | undefined
}

export interface Scale {
  /** The seconds that the timeline shows, and those to which a drag snaps. */
  readonly span: number
  readonly snap: number
  /** Keeps the scale from changing under the pointer. */
  readonly hold: (isHeld: boolean) => void
}

const looks = {
  fault: "border-failed bg-failed/12",
  action: "border-line-strong bg-hover",
  goal: "border-accent bg-accent/10",
  solution: "border-ready bg-ready/25",
} as const

const dragPixelsMin = 3

export function TimelineBar({
  bar,
  scale: { span, snap, hold },
}: {
  readonly bar: Bar
  readonly scale: Scale
}): ReactNode {
  const { name, text, look, start, length, isSelected, select, remove, move, resize } = bar
  const drag = useRef<{ readonly x: number; readonly from: number; readonly isResizing: boolean; hasMoved: boolean }>(
    undefined,
  )
  const shownLength = length ?? span - start
  const snapped = (seconds: number): number => Math.round(seconds / snap) * snap

  const onPointerDown = (event: PointerEvent<HTMLElement>): void => {
    if (event.button !== 0) return
    const isResizing = !move || (event.target instanceof HTMLElement && "handle" in event.target.dataset)
    drag.current = { x: event.clientX, from: isResizing ? shownLength : start, isResizing, hasMoved: false }
    event.currentTarget.setPointerCapture(event.pointerId)
    endGesture()
    hold(true)
  }
  const onPointerMove = ({ clientX, currentTarget }: PointerEvent<HTMLElement>): void => {
    const { current } = drag
    if (!current || (!current.hasMoved && Math.abs(clientX - current.x) < dragPixelsMin)) return
    current.hasMoved = true
    const to = snapped(current.from + ((clientX - current.x) / (currentTarget.parentElement?.clientWidth ?? 1)) * span)
    if (current.isResizing) resize?.(Math.max(snap, Math.min(to, span - start)))
    else move?.(Math.max(0, Math.min(to, span - snap)))
  }
  const onRelease = (): void => {
    if (!drag.current?.hasMoved) select()
    drag.current = undefined
    hold(false)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = event.key === "ArrowLeft" ? -snap : event.key === "ArrowRight" ? snap : 0
    if (event.altKey || event.ctrlKey || event.metaKey) return
    if (event.key === "Delete" || event.key === "Backspace") remove()
    else if (step === 0) return
    else if (event.shiftKey || !move) resize?.(length === undefined ? 60 : Math.max(snap, length + step))
    else move(Math.max(0, start + step))
    event.preventDefault()
  }

  const percent = (seconds: number): string => `${(100 * seconds) / span}%`
  const times = { name, start: durationText(start), length: durationText(length ?? 0) }
  const isInstant = length === 0
  const cursor = move ? "cursor-grab! active:cursor-grabbing!" : resize ? "cursor-ew-resize!" : ""
  return (
    <button
      type="button"
      aria-label={`${t(length ? "timeline>lasting" : "timeline>bar", times)}. ${text}`}
      aria-describedby="builder-timeline-keys"
      aria-pressed={isSelected}
      title={`${times.start} · ${text || name}`}
      className={`absolute inset-y-0.5 flex touch-none items-center rounded text-left text-tiny whitespace-nowrap select-none ${cursor} ${isInstant ? "-ml-2 gap-1.5 pr-1 pl-[3px]" : `min-w-3 border ${looks[look]} ${length === undefined ? "rounded-r-none border-r-0" : ""} aria-pressed:border-2`} ${isSelected ? "font-medium" : ""}`}
      style={
        isInstant
          ? { left: percent(start), maxWidth: percent(span - start + snap) }
          : { left: percent(start), width: percent(shownLength) }
      }
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onLostPointerCapture={onRelease}
      onKeyDown={onKeyDown}
      // A pointer selects on release, unless it has dragged.
      onClick={({ detail }) => detail === 0 && select()}
    >
      {isInstant && <span className={`size-2.5 shrink-0 rotate-45 border-2 ${looks[look]}`} />}
      {text !== "" && <span className={`truncate ${isInstant ? "" : "px-1.5"}`}>{text}</span>}
      {resize && !isInstant && (
        <span
          data-handle
          className="absolute inset-y-0 right-0 flex w-2.5 cursor-ew-resize items-center justify-center before:h-2.5 before:w-1 before:border-x before:border-muted"
        />
      )}
    </button>
  )
}
