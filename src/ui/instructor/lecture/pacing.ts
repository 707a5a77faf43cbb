// How fast a stretch of a recording is played. It has the minutes in which the lecturer typed, and the seconds that matter.
import { micros, type Micros } from "../../../core/base/time.ts"

/** A part of a stretch that is played at one speed. `seconds` is its wall time. */
export interface Leg {
  readonly from: Micros
  readonly to: Micros
  readonly seconds: number
}

const second = 1_000_000
/** How long the result of something that happens stays at the same speed. */
const lingerMicros = 0.8 * second
/** A shorter pause is played like what surrounds it. */
const pauseMin = 1.5 * second
const pausesMax = 20
/** The wall time of all activity, of one pause, and of all pauses. */
const busySecondsMax = 8
const pauseSecondsMax = 0.5
const idleSecondsMax = 3
/** A shorter stretch is played in slow motion, which shows its messages. */
const stretchSecondsMin = 1.5

/** Plays activity in real time as far as that fits, and shortens the pauses. `seconds` sets the total instead. */
export function legsOf(from: Micros, to: Micros, activity: readonly Micros[], seconds?: number): readonly Leg[] {
  if (to <= from) return []
  const pauses = pausesIn(from, to, activity)
  const busy = (to - from - pauses.reduce((sum, pause) => sum + pause.to - pause.from, 0)) / second
  const speed = Math.max(1, busy / busySecondsMax)
  const pauseSeconds = Math.min(pauseSecondsMax, idleSecondsMax / pauses.length)
  const edges = [...new Set([from, ...pauses.flatMap((pause) => [pause.from, pause.to]), to])]
  const legs = edges.slice(1).map((end, i): Leg => {
    const start = edges[i] ?? from
    const played = (end - start) / second / speed
    const isPause = pauses.some((pause) => pause.from === start)
    return { from: start, to: end, seconds: isPause ? Math.min(played, pauseSeconds) : played }
  })
  const total = secondsOf(legs)
  const scale = (seconds ?? Math.max(total, stretchSecondsMin)) / total
  return legs.map((leg) => ({ ...leg, seconds: leg.seconds * scale }))
}

const secondsOf = (legs: readonly Leg[]): number => legs.reduce((sum, { seconds }) => sum + seconds, 0)

function pausesIn(from: Micros, to: Micros, activity: readonly Micros[]): Pick<Leg, "from" | "to">[] {
  const shortest = Math.max(pauseMin, (to - from) / pausesMax)
  const pauses: Pick<Leg, "from" | "to">[] = []
  let quietSince = from
  for (const at of [...activity.filter((time) => time > from - lingerMicros && time < to), to]) {
    if (at - quietSince >= shortest) pauses.push({ from: quietSince, to: at })
    quietSince = micros(at + lingerMicros)
  }
  return pauses
}

/** The simulated times of `count` frames that are evenly spaced in wall time, from the first leg's start to the last one's end. */
export function frameTimes(legs: readonly Leg[], count: number): readonly Micros[] {
  const total = secondsOf(legs)
  return Array.from({ length: count }, (_, frame) => {
    let left = (total * frame) / (count - 1)
    for (const { from, to, seconds } of legs) {
      if (left < seconds) return micros(Math.round(from + ((to - from) * left) / seconds))
      left -= seconds
    }
    return legs.at(-1)?.to ?? micros(0)
  })
}
