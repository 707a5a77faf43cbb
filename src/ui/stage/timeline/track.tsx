import {
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type PointerEvent,
  type RefObject,
} from "react"
import type { Micros } from "../../../core/base/time.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { clockText, spanText } from "../../platform/time.ts"
import { densityOf } from "./density.ts"
import { MarkIcon } from "./mark-icon.tsx"
import { MomentFlags } from "./moment-flags.tsx"
import { groupMarks, type MarkGroup } from "../../tools/actions/timeline-marks.ts"
import { timeAt, timeOfKey, positionOf, type TrackScale } from "../../tools/actions/timeline-scale.ts"
import { startDrag, endDrag, scrub, scrubTo, playheadTime } from "../../tools/actions/scrub.ts"
import { TrackTip } from "./track-tip.tsx"
import { TrackAxis } from "./track-axis.tsx"
import { useTrackScale } from "./use-track-scale.ts"
import { useEdges } from "../../widgets/use-edges.ts"

/** A click within this distance of a mark (the icon of a notable event) snaps to it. */
const nearPixels = 7
/** A pointer that moves less than this counts as a click. */
const dragPixels = 3

/** The timeline track: its marks and activity, and a playhead that can be dragged to any time in the past. */
export function Track({ className = "" }: { readonly className?: string }) {
  const t = useText()
  const root = useRef<HTMLDivElement>(null)
  const [edges, edgesRef] = useEdges()
  const pixels = edges ? edges.right - edges.left : 600
  const scale = useTrackScale(edges)
  const marks = useWorld((state) => state.marks)
  const places = useMemo(() => groupMarks(marks, scale, pixels), [marks, scale, pixels])
  const pointer = usePointer(root, scale, places, pixels)
  const text = useValueText()
  const second = useWorld(({ now }) => Math.floor(now / 1_000_000))
  const endSecond = useWorld(({ end }) => Math.ceil(end / 1_000_000))
  usePlayhead(root, scale, pixels)
  return (
    <div
      ref={root}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a range input cannot show marks, and has its own key steps
      role="slider"
      tabIndex={0}
      aria-label={t("time>track")}
      aria-describedby="track-hint"
      aria-valuemin={0}
      aria-valuemax={endSecond}
      aria-valuenow={second}
      aria-valuetext={text}
      className={`group relative min-w-12 flex-1 cursor-pointer touch-none select-none ${className}`}
      onKeyDown={onKeyDown}
      data-testid="track"
      {...pointer.handlers}
    >
      <div ref={edgesRef} />
      <Background scale={scale} pixels={pixels} />
      <Density scale={scale} pixels={pixels} />
      <Marks places={places} scale={scale} />
      <MomentFlags scale={scale} />
      <Playhead />
      <TrackTip at={pointer.hovered} scale={scale} places={places} pixels={pixels} />
      <span id="track-hint" hidden>
        {t("time>trackHint")}
      </span>
    </div>
  )
}

/** Handles the standard slider keys. */
function onKeyDown(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return
  const to = timeOfKey(event.key, event.shiftKey, playheadTime(), world.getState().end)
  if (to === undefined) return
  event.preventDefault()
  event.stopPropagation()
  scrubTo(to)
}

/** Moves the playhead in whole pixels, without re-rendering anything else. */
function usePlayhead(root: RefObject<HTMLElement | null>, scale: TrackScale, pixels: number): void {
  useLayoutEffect(() => {
    const at = (time: Micros): string => String(Math.round(positionOf(time, scale) * pixels) / pixels)
    const place = (): void => {
      root.current?.style.setProperty("--hand", at(playheadTime()))
      root.current?.style.setProperty("--present", at(world.getState().end))
    }
    place()
    const ends = [world.subscribe(place), scrub.subscribe(place)]
    return () => ends.forEach((end) => end())
  }, [root, scale, pixels])
}

/** The slider's accessible value. It is rounded to seconds, because the time changes with every frame. */
function useValueText(): string {
  const t = useText()
  const clock = useWorld(({ booted, now }) => clockText(booted?.epochMicros ?? 0, now))
  const elapsed = useWorld(({ now }) => wholeSeconds(now))
  const ago = useWorld(({ now, end }) => (now < end ? wholeSeconds(end - now) : undefined))
  return useMemo(() => {
    const time = t("time>at", { clock, elapsed: spanText(t, elapsed) })
    return ago === undefined
      ? t("time>atPresent", { moment: time })
      : t("time>atHistory", { moment: time, ago: spanText(t, ago) })
  }, [t, clock, elapsed, ago])
}

const wholeSeconds = (span: number): number => Math.round(span / 1_000_000) * 1_000_000

/** Pointer handling: a click snaps to a nearby mark, and a drag follows the pointer. */
function usePointer(
  root: RefObject<HTMLElement | null>,
  scale: TrackScale,
  places: readonly MarkGroup[],
  pixels: number,
) {
  const [hovered, setHovered] = useState<number | undefined>()
  const pressed = useRef<{ readonly x: number; dragged: boolean } | undefined>(undefined)
  const placeAt = ({ clientX }: PointerEvent): number => {
    const box = root.current?.getBoundingClientRect()
    return box ? Math.min(1, Math.max(0, (clientX - box.left) / box.width)) : 0
  }
  const go = (place: number, snap: boolean): void => {
    const near = snap ? nearestMark(places, place, pixels) : undefined
    const { moments, branch } = world.getState()
    // A moment's flag lies to the right of its time.
    const flag = moments.findLast((moment) => {
      const offset = (place - positionOf(moment.at, scale)) * pixels
      return snap && moment.branch === branch && offset >= 0 && offset <= 2 * nearPixels
    })
    scrubTo(flag?.at ?? near?.line.at ?? timeAt(place, scale, world.getState().end))
  }
  const end = (): void => {
    pressed.current = undefined
    endDrag()
  }
  const onPointerDown = (event: PointerEvent): void => {
    if (event.button !== 0 || !world.getState().booted) return
    event.currentTarget.setPointerCapture(event.pointerId)
    pressed.current = { x: event.clientX, dragged: false }
    startDrag(scale)
    setHovered(placeAt(event))
    go(placeAt(event), true)
  }
  const onPointerMove = (event: PointerEvent): void => {
    setHovered(placeAt(event))
    const press = pressed.current
    if (!press) return
    press.dragged ||= Math.abs(event.clientX - press.x) >= dragPixels
    if (press.dragged) go(placeAt(event), false)
  }
  const onPointerUp = (event: PointerEvent): void => {
    end()
    if (event.pointerType !== "mouse") setHovered(undefined)
  }
  const onPointerLeave = (): void => {
    if (!pressed.current) setHovered(undefined)
  }
  return {
    hovered,
    handlers: {
      onPointerDown,
      onPointerMove,
      onPointerUp,
      onPointerCancel: end,
      onLostPointerCapture: end,
      onPointerLeave,
    },
  }
}

/** The mark near a position on the track, if any. */
function nearestMark(places: readonly MarkGroup[], place: number, pixels: number): MarkGroup | undefined {
  const distance = ({ at }: MarkGroup): number => Math.abs(at - place) * pixels
  const nearest = places.reduce<MarkGroup | undefined>(
    (best, each) => (best && distance(best) <= distance(each) ? best : each),
    undefined,
  )
  return nearest && distance(nearest) <= nearPixels ? nearest : undefined
}

/**
 * The track's background: the past, the future, the range whose event log lines were dropped, the point where this
 * branch forked, and the tick labels.
 */
function Background({ scale, pixels }: { readonly scale: TrackScale; readonly pixels: number }) {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const dropped = useWorld(({ timeline }) => timeline?.dropped)
  const forkedAt = useWorld(
    ({ timeline, branch }) =>
      timeline?.branches.find(({ id, parent }) => id === branch && parent !== undefined)?.forkedAt,
  )
  return (
    <div aria-hidden="true" className="absolute inset-0">
      <div
        className="absolute inset-x-0 top-[3px] bottom-[14px] rounded-[3px] bg-track/35"
        style={{ clipPath: "inset(0 calc((1 - var(--present)) * 100%) 0 0)" }}
      />
      <div
        className="hatched absolute inset-x-0 top-[3px] bottom-[14px] rounded-[3px] opacity-50"
        style={{ clipPath: "inset(0 0 0 calc(var(--present) * 100%))" }}
      />
      {dropped && (
        <div
          className="hatched absolute top-[3px] bottom-[14px] left-0 rounded-l-[3px] border-r border-dashed border-line-strong"
          style={{ width: `${positionOf(dropped.until, scale) * 100}%` }}
          title={t("time>forgotten", { clock: clockText(epoch, dropped.until), lines: dropped.lines })}
          data-testid="forgotten"
        />
      )}
      {forkedAt !== undefined && (
        <div
          className="absolute top-[3px] bottom-[14px] border-l border-dashed border-accent"
          style={{ left: `${positionOf(forkedAt, scale) * 100}%` }}
          data-testid="forked-at"
        />
      )}
      <TrackAxis scale={scale} pixels={pixels} />
    </div>
  )
}

function Density({ scale, pixels }: { readonly scale: TrackScale; readonly pixels: number }) {
  const activity = useWorld(({ timeline }) => timeline?.activity)
  const path = useMemo(() => {
    if (!activity) return ""
    const heights = densityOf(activity, scale, pixels)
    const width = 100 / heights.length
    return heights
      .map((height, i) =>
        height === 0 ? "" : `M${(i * width).toFixed(3)} 1v${(-height).toFixed(3)}h${(width * 0.7).toFixed(3)}V1z`,
      )
      .join("")
  }, [activity, scale, pixels])
  const look = "absolute inset-x-0 bottom-[14px] h-[15px] w-full text-muted compact:h-2"
  return (
    <>
      <svg
        viewBox="0 0 100 1"
        preserveAspectRatio="none"
        aria-hidden="true"
        className={`${look} opacity-35`}
        data-testid="density"
      >
        <path d={path} fill="currentColor" />
      </svg>
      <svg
        viewBox="0 0 100 1"
        preserveAspectRatio="none"
        aria-hidden="true"
        className={`${look} opacity-85`}
        style={{ clipPath: "inset(0 calc((1 - var(--hand)) * 100%) 0 0)" }}
      >
        <path d={path} fill="currentColor" />
      </svg>
    </>
  )
}

/** The marks. Those after the current time are dimmed. */
function Marks({ places, scale }: { readonly places: readonly MarkGroup[]; readonly scale: TrackScale }) {
  const now = useWorld(({ now: at, end }) => (at < end ? Math.floor(positionOf(at, scale) * 1_000) : 1_001))
  return (
    <div aria-hidden="true" className="absolute inset-0" data-testid="marks">
      {places.map(({ at, sort, line, lines }) => (
        <span
          key={line.id}
          className={`absolute top-[3px] flex -translate-x-1/2 flex-col items-center ${at * 1_000 > now + 1 ? "opacity-40" : ""}`}
          style={{ left: `${at * 100}%` }}
          data-sort={sort}
          data-at={line.at}
        >
          <MarkIcon sort={sort} />
          {lines.length > 1 && <span className="mt-px h-[3px] w-[3px] rounded-full bg-muted" />}
        </span>
      ))}
    </div>
  )
}

/** The playhead with its drag handle, and a marker for the present while the past is shown. */
function Playhead() {
  const history = useWorld(({ now, end }) => now < end)
  return (
    <>
      {history && (
        <div
          aria-hidden="true"
          className="absolute top-[3px] bottom-[14px] w-0 border-l border-line-strong"
          style={{ left: "calc(var(--present) * 100%)" }}
        >
          <span className="absolute -bottom-[3px] -left-[3.5px] size-1.5 rounded-full bg-line-strong" />
        </div>
      )}
      <div
        aria-hidden="true"
        className="pointer-events-none absolute top-0 bottom-[14px] w-0"
        style={{ left: "calc(var(--hand) * 100%)" }}
        data-testid="hand"
      >
        <span className="absolute inset-y-0 -left-px w-0.5 rounded bg-accent" />
        <span className="absolute -bottom-px -left-[6px] size-3 rounded-full border-2 border-surface bg-accent transition-transform duration-120 group-hover:scale-115" />
      </div>
    </>
  )
}
