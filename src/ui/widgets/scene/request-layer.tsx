// The dots of a scene's requests. A still has an element for each. While the scene plays, requests that look alike take
// turns on a few elements (lanes), each of which has one animation for the next seconds.
import { memo, useMemo, type CSSProperties, type ReactNode } from "react"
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
          <circle r={shape === "ring" ? 3.5 : 4.5} />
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

const Lanes = memo(function Lanes({
  legs,
  period,
  origin,
}: Pick<Props, "legs"> & Pick<Clock, "origin"> & { readonly period: number }): ReactNode {
  const tracks = useMemo(() => {
    const [start, end] = [period * periodSeconds, (period + 1) * periodSeconds + marginSeconds]
    const current = legs.filter((leg) => leg.until > start && leg.from < end)
    const from = Math.min(start, ...current.map((leg) => leg.from))
    const until = Math.max(end, ...current.map((leg) => leg.until).filter(Number.isFinite))
    return lanesOf(current).map((lane) => ({
      lane,
      track: { keyframes: keyframesOf(lane, from, until), from, until, origin },
    }))
  }, [legs, period, origin])
  return tracks.map(({ lane, track }) => <Mark key={lane.key} leg={lane.legs[0]} track={track} />)
})
