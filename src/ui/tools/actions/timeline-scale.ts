import { micros, minutes, seconds, type Micros } from "../../../core/base/time.ts"

/**
 * The time range of the timeline's track grows in steps of this factor, so that its scale stays still while the present
 * moves along it.
 */
const growth = 1.25
const spanMin = minutes(1)
/** The least distance between two tick labels. */
const tickPixelsMin = 72

const tickSteps: readonly Micros[] = [
  seconds(10),
  seconds(30),
  minutes(1),
  minutes(2),
  minutes(5),
  minutes(10),
  minutes(30),
  minutes(60),
  minutes(120),
  minutes(300),
  minutes(600),
  minutes(1_440),
  minutes(7_200),
]

/**
 * The track's time range for a history that has run until `end`. It is at least a minute. Beyond that, `end` lies in
 * about its last fifth.
 */
export function spanOf(end: Micros): Micros {
  let span: number = spanMin
  while (span < end * 1.02) span *= growth
  return micros(Math.ceil(span))
}

/** The position of a time on the track, from 0 to 1. */
export const positionOf = (at: Micros, span: Micros): number => Math.min(1, Math.max(0, at / span))

/** The time at a position on the track, no later than the present. */
export function timeAt(position: number, span: Micros, end: Micros): Micros {
  return micros(Math.round(Math.min(end, Math.max(0, position * span))))
}

/** Round times for the ticks, far enough apart to be labelled. */
export function ticksOf(span: Micros, pixels: number): readonly Micros[] {
  const step = tickSteps.find((each) => (each / span) * pixels >= tickPixelsMin)
  if (step === undefined) return []
  return Array.from({ length: Math.floor(span / step) }, (_, i) => micros((i + 1) * step))
}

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
