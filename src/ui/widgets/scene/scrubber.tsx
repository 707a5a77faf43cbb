import { Pause, Play } from "lucide-react"
import { useMemo, useRef, type KeyboardEvent, type PointerEvent, type ReactNode } from "react"
import { useStore } from "zustand"
import { translateMessage as t } from "../../../messages/format.ts"
import { timeText } from "../run-chart/amounts.ts"
import { badgePadding, labelWidth } from "../run-chart/labels.ts"
import { AxisBadge, gutter, PlotOverlay } from "../run-chart/run-chart.tsx"
import { timeScale } from "../run-chart/scale.ts"
import type { Interval } from "../../../worker/protocol/history.ts"
import { useSize } from "../use-size.ts"
import { Animated, type Track } from "./animated.tsx"
import { cells, playSeconds } from "./pace.ts"
import type { Clock, Film, Playback } from "./playback.ts"

interface Props {
  readonly playback: Playback
  readonly film: Film
  /** The height of what the rows have under their axis. */
  readonly below: number
  /** The rows of the run. */
  readonly children: ReactNode
}

const sidewaysPixels = 6
/** The key presses from one end of the axis to the other. */
const steps = 50

const translated = (x: number): { readonly transform: string } => ({ transform: `translateX(${x}px)` })

/** Where the line and the middle of its badge are at a time. Both are on whole pixels, which keeps them sharp. */
function playheadAt(at: number, axis: Interval, width: number): Readonly<Record<"line" | "badge", number>> {
  const x = timeScale(axis, width, gutter).x(at)
  const badgeMax = width - labelWidth(timeText(at, axis.until - axis.from)) / 2 - 6
  return { line: Math.round(x), badge: Math.round(Math.min(x, badgeMax)) }
}

function trackOf(part: "line" | "badge", { origin, pace }: Clock, axis: Interval, width: number): Track {
  const times = Array.from({ length: cells + 1 }, (_, i) => axis.from + ((axis.until - axis.from) * i) / cells)
  const places = times.map((at) => playheadAt(at, axis, width)[part])
  const keyframes = places.map((x, i) => ({
    ...translated(x),
    offset: Math.max(0, Math.min(1, pace.watchedAt(times[i] ?? 0) / playSeconds)),
    easing: `steps(${Math.max(1, Math.round(Math.abs((places[i + 1] ?? x) - x) * devicePixelRatio))})`,
  }))
  return { keyframes, from: 0, until: playSeconds, origin }
}

/** Puts the scene's playhead on the rows, where the reader can drag it. What is still to come is dimmed. */
export function Scrubber({ playback, film, below, children }: Props): ReactNode {
  const [width, ref] = useSize("clientWidth")
  const scale = timeScale(film.axis, width, gutter)
  const at = useStore(playback.store, (state) => state.at) ?? film.moment
  const isPlaying = useStore(playback.store, ({ mode }) => mode === "playing")
  const clock = useStore(playback.store, (state) => state.clock)
  const tracks = useMemo(
    () => clock && { line: trackOf("line", clock, film.axis, width), badge: trackOf("badge", clock, film.axis, width) },
    [clock, film.axis, width],
  )
  const touchedAt = useRef(-Infinity)
  const seek = ({ clientX, currentTarget }: PointerEvent): void =>
    playback.seek(scale.timeAt(clientX - currentTarget.getBoundingClientRect().left))
  const drag = (event: PointerEvent): void => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return
    touchedAt.current = -Infinity
    seek(event)
  }
  // A finger may be scrolling the page, so it moves the playhead only once it has gone sideways or been lifted.
  const press = (event: PointerEvent): void => {
    if (event.button !== 0 || !(event.target instanceof SVGElement)) return
    // The chart would take the press for a click on a time.
    event.stopPropagation()
    event.currentTarget.setPointerCapture(event.pointerId)
    touchedAt.current = event.clientX
    if (event.pointerType === "mouse") drag(event)
  }
  const step = (event: KeyboardEvent): void => {
    const { from, until } = film.axis
    const by = (until - from) / steps
    const to = { ArrowLeft: at - by, ArrowRight: at + by, Home: from, End: until }[event.key]
    if (to === undefined) return
    event.preventDefault()
    playback.seek(Math.max(from, Math.min(until, to)))
  }
  const time = timeText(at, film.axis.until - film.axis.from)
  const place = playheadAt(at, film.axis, width)
  const badge = { middle: place.badge, text: time }
  const lineStyle = tracks ? undefined : translated(place.line)
  const line = (
    <Animated track={tracks?.line} className="-ml-px h-full w-0 border-l-2 border-accent" style={lineStyle} />
  )
  const label = t(isPlaying ? "scene>pause" : "scene>play")
  const Icon = isPlaying ? Pause : Play
  return (
    <div ref={ref} className="relative isolate [&_.run-heading]:z-1" dir="ltr">
      <div
        className="cursor-ew-resize touch-pan-y"
        onPointerDownCapture={press}
        onPointerMove={(event) => Math.abs(event.clientX - touchedAt.current) >= sidewaysPixels && drag(event)}
        onPointerUp={drag}
      >
        <AxisBadge value={badge}>
          <PlotOverlay value={line}>{children}</PlotOverlay>
        </AxisBadge>
      </div>
      <div
        aria-hidden="true"
        className="pointer-events-none absolute inset-0"
        style={{ bottom: below }}
        data-testid="playhead"
        data-at={at.toFixed(2)}
      >
        <div className="absolute inset-x-0 top-8 bottom-4 overflow-hidden">
          <Animated track={tracks?.line} className="ml-px h-full bg-canvas/40 print:bg-transparent" style={lineStyle} />
        </div>
        <Animated
          track={tracks?.badge}
          className="absolute bottom-0 left-0 flex w-0 justify-center"
          style={tracks ? undefined : translated(place.badge)}
        >
          <span
            className="rounded-full bg-accent text-tiny leading-4 font-semibold whitespace-nowrap text-on-accent tabular-nums"
            style={{ paddingInline: badgePadding }}
          >
            {time}
          </span>
        </Animated>
      </div>
      <button
        type="button"
        aria-label={label}
        title={t("scene>keys", { action: label })}
        onKeyDown={step}
        data-testid="play-scene"
        data-playing={isPlaying}
        className="absolute -bottom-1.5 left-0 grid size-6 place-items-center rounded-full border border-line-strong bg-canvas text-accent hover:bg-hover print:hidden"
        onClick={() => (isPlaying ? playback.pause() : playback.play())}
      >
        <Icon size={12} fill="currentColor" aria-hidden="true" />
      </button>
    </div>
  )
}
