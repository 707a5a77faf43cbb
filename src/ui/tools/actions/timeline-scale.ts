import { micros, minutes, seconds, type Micros } from "../../../core/base/time.ts"
import type { Interval } from "../../../worker/protocol/history.ts"

/**
 * The time range of the timeline's track grows in steps of this factor, so that its scale stays still while the present
 * moves along it.
 */
const growth = 1.25
const spanMin = minutes(1)
/** The most of the track that the time before a chart's period takes, and likewise the time after it. */
const marginMax = 0.15

/** The track draws one period to scale. The time before and after it may be compressed, but stays within reach. */
export interface TrackScale {
  readonly from: Micros
  readonly until: Micros
  /** The time at the track's end. */
  readonly span: Micros
  /** The positions of `from` and `until`, from 0 to 1. */
  readonly left: number
  readonly right: number
}

/**
 * The track's time range for a history that has run until `end`. It is at least a minute. Beyond that, `end` lies in
 * about its last fifth.
 */
export function spanOf(end: Micros): Micros {
  let span: number = spanMin
  while (span < end * 1.02) span *= growth
  return micros(Math.ceil(span))
}

/** The scale of a track that ends no earlier than `span`. Without a period, all of it is drawn to scale. */
export function trackScale(span: Micros, period?: Interval): TrackScale {
  if (!period) return { from: micros(0), until: span, span, left: 0, right: 1 }
  const [from, until] = [seconds(Math.max(0, period.from)), seconds(period.until)]
  const end = micros(Math.max(span, until))
  return { from, until, span: end, left: Math.min(marginMax, from / end), right: Math.max(1 - marginMax, until / end) }
}

/** Maps a value from one rising list of stops to another, linearly between two stops. */
function interpolate(value: number, inputs: readonly number[], outputs: readonly number[]): number {
  const next = inputs.findIndex((stop) => stop > value)
  if (next <= 0) return outputs.at(next) ?? 0
  const [start = 0, end = 1] = inputs.slice(next - 1)
  const [low = 0, high = 1] = outputs.slice(next - 1)
  return low + ((value - start) / (end - start)) * (high - low)
}

/** The position of a time on the track, from 0 to 1. */
export const positionOf = (at: number, { from, until, span, left, right }: TrackScale): number =>
  interpolate(at, [0, from, until, span], [0, left, right, 1])

/** The time at a position on the track, no later than the present. */
export const timeAt = (position: number, { from, until, span, left, right }: TrackScale, end: Micros): Micros =>
  micros(Math.round(Math.min(end, interpolate(position, [0, left, right, 1], [0, from, until, span]))))

/** The time that a key seeks to; undefined for other keys. */
export function timeOfKey(key: string, shift: boolean, at: Micros, end: Micros): Micros | undefined {
  const clamp = (time: number): Micros => micros(Math.min(end, Math.max(0, time)))
  const small = shift ? seconds(10) : seconds(1)
  switch (key) {
    case "ArrowLeft":
    case "ArrowDown":
      return clamp(at - small)
    case "ArrowRight":
    case "ArrowUp":
      return clamp(at + small)
    case "PageDown":
      return clamp(at - minutes(1))
    case "PageUp":
      return clamp(at + minutes(1))
    case "Home":
      return micros(0)
    case "End":
      return end
    default:
      return undefined
  }
}
