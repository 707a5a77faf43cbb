import type { RequestCount } from "../../../worker/protocol/history.ts"
import type { TimeScale } from "./scale.ts"

/** The distance between two ticks, in pixels. Requests that are closer together share one. */
const pitch = 3

export interface RequestTick {
  readonly x: number
  readonly total: number
  readonly failed: number
}

/** Spreads the requests of each count evenly over its interval. Every failed request is in exactly one tick. */
export function requestTicks(counts: readonly RequestCount[], scale: TimeScale): readonly RequestTick[] {
  const ticks = new Map<number, RequestTick>()
  for (const { from, until, succeeded, failed } of counts) {
    const [start, width] = [scale.x(from), scale.x(until) - scale.x(from)]
    const slots = Math.max(1, Math.min(succeeded + failed, Math.ceil(width / pitch)))
    for (let i = 0; i < slots; i++) {
      const shareOf = (count: number): number => Math.round((count * (i + 1)) / slots) - Math.round((count * i) / slots)
      const x = Math.floor((start + (width * (i + 0.5)) / slots) / pitch) * pitch + 1
      const tick = ticks.get(x) ?? { x, total: 0, failed: 0 }
      ticks.set(x, { x, total: tick.total + shareOf(succeeded + failed), failed: tick.failed + shareOf(failed) })
    }
  }
  return [...ticks.values()]
}
