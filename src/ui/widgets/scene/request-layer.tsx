// The dots of a scene's requests. A still has an element for each. While the scene plays, requests that look alike take
// turns on a few elements (lanes), each of which has one animation for the next seconds. The browser's work for a frame
// grows with the number of moving elements, so all requests on their way to the entrance are on one (the belt).
import { memo, type CSSProperties, type ReactNode } from "react"
import { groupBy } from "../../../core/base/group.ts"
import { Animated, type Track } from "./animated.tsx"
import type { Clock } from "./playback.ts"
import { legsAt, placeOn, type Leg, type Place } from "./requests.ts"

interface Props {
  readonly legs: readonly Leg[]
  /** The playhead, in seconds of watching. */
  readonly watched: number
  readonly clock: Clock | undefined
}

/** The lanes are renewed this often, in seconds of watching. They reach further, in case that is late. */
const periodSeconds = 2
const marginSeconds = 0.3
const radius = 4.5

export function RequestLayer({ legs, watched, clock }: Props): ReactNode {
  if (clock) return <Lanes legs={legs} period={Math.floor(watched / periodSeconds)} origin={clock.origin} />
  return legsAt(legs, watched).map((leg) => <Mark key={leg.id} leg={leg} style={styleAt(placeOn(leg, watched))} />)
}

const styleAt = ({ x, y, opacity }: Place): { readonly transform: string; readonly opacity: number } => ({
  transform: `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`,
  opacity,
})

function Mark({
  leg: { shape, colour },
  style,
  track,
}: {
  readonly leg: Leg
  readonly style?: CSSProperties
  readonly track?: Track
}): ReactNode {
  return (
    <Animated track={track} data-request={shape} style={{ ...style, color: colour }}>
      <svg viewBox="-6 -6 12 12">
        {shape === "cross" || shape === "retry" ? (
          <path d="M-4-4l8 8m0-8l-8 8" />
        ) : (
          <circle r={shape === "ring" ? radius - 1 : radius} />
        )}
      </svg>
    </Animated>
  )
}

/** Legs that look alike and do not overlap in time. */
export interface Lane {
  readonly key: string
  readonly legs: readonly [Leg, ...Leg[]]
}

export const lanesOf = (legs: readonly Leg[]): readonly Lane[] =>
  [...groupBy(legs, ({ shape, colour }) => `${shape} ${colour}`)].flatMap(([look, alike]) => {
    const lanes: [Leg, ...Leg[]][] = []
    for (const leg of alike.toSorted((a, b) => a.from - b.from)) {
      const free = lanes.find((lane) => (lane.at(-1)?.until ?? 0) <= leg.from)
      if (free) free.push(leg)
      else lanes.push([leg])
    }
    return lanes.map((own, i) => ({ key: `${look} ${i}`, legs: own }))
  })

/** Between its legs, a lane's element is invisible. */
export function keyframesOf({ legs }: Lane, from: number, until: number): Keyframe[] {
  const stops = legs.flatMap((leg) => {
    const end = Math.min(leg.until, until)
    const shown = leg.places.map((place) => ({ ...place, at: leg.from + place.share * (end - leg.from) }))
    const hidden = (places: typeof shown): typeof shown => places.map((place) => ({ ...place, opacity: 0 }))
    return [...hidden(shown.slice(0, 1)), ...shown, ...hidden(shown.slice(-1))]
  })
  const padded = [
    ...stops.slice(0, 1).map((stop) => ({ ...stop, at: from })),
    ...stops,
    ...stops.slice(-1).map((stop) => ({ ...stop, at: until })),
  ]
  // Rounding must not put the offsets out of order.
  let offset = 0
  return padded.map((stop) => {
    offset = Math.min(1, Math.max(offset, (stop.at - from) / (until - from)))
    return { ...styleAt(stop), offset }
  })
}

interface MovingProps extends Omit<Track, "keyframes"> {
  readonly legs: readonly Leg[]
}

/** A strip of dots that slides behind a slot. Each dot is as far back on it as its request starts later. */
function Belt({ legs, from, until, origin }: MovingProps): ReactNode {
  const [first] = legs
  const [start, end] = first?.places ?? []
  if (!first || !start || !end) return null
  const speed = (end.x - start.x) / (first.until - first.from)
  const length = speed * (until - from)
  const slot = end.x - start.x + radius + 1
  const keyframes = [-length, 0].map((x) => ({ transform: `translateX(${x}px)` }))
  const dots = legs.map((leg) => `M${(speed * (until - leg.from)).toFixed(1)} 6h0`).join("")
  return (
    <div className="scene-belt" style={{ left: start.x, top: start.y - 6, width: slot }}>
      <Animated track={{ keyframes, from, until, origin }} style={{ width: length + slot }}>
        <svg width="100%" height={12}>
          <path d={dots} strokeWidth={2 * radius} />
        </svg>
      </Animated>
    </div>
  )
}

/** It renders once in a period, and each time starts its animations again. */
const Lanes = memo(function Lanes({
  legs,
  period,
  origin,
}: Pick<MovingProps, "legs" | "origin"> & { readonly period: number }): ReactNode {
  const [start, end] = [period * periodSeconds, (period + 1) * periodSeconds + marginSeconds]
  const current = legs.filter((leg) => leg.until > start && leg.from < end)
  const from = Math.min(start, ...current.map((leg) => leg.from))
  const until = Math.max(end, ...current.map((leg) => leg.until).filter(Number.isFinite))
  return (
    <>
      <Belt legs={current.filter(({ isApproach }) => isApproach)} from={start} until={end} origin={origin} />
      {lanesOf(current.filter(({ isApproach }) => !isApproach)).map((lane) => (
        <Mark
          key={lane.key}
          leg={lane.legs[0]}
          track={{ keyframes: keyframesOf(lane, from, until), from, until, origin }}
        />
      ))}
    </>
  )
})
