import { micros, seconds, type Micros } from "../../base/time.ts"

/** Frames normally arrive with each animation frame. A longer gap is a stall, and the clock stops extrapolating. */
const gapMillisMax = 100

interface Sample {
  readonly now: Micros
  readonly running: boolean
  readonly pace: number
  readonly wallMillis: number
  /** The clock does not pass this time until the next frame. */
  readonly until: number
}

/**
 * Extrapolates simulated time between frames from the last speed, so that slow motion is smooth. It never overshoots a
 * pause, or goes backwards at a steady speed.
 */
export class ModelClock {
  #sample: Sample = { now: micros(0), running: false, pace: 0, wallMillis: 0, until: 0 }
  #shown = 0

  /**
   * Syncs to a frame. `pace` is in simulated seconds per wall second, and `until` is the time of the next followed
   * event.
   */
  set(now: Micros, running: boolean, pace: number, wallMillis: number, until = Infinity): void {
    // After a drop from a high speed, the last estimate can be many seconds ahead.
    const hasOvershot = this.#shown - now > Math.max(seconds(1), gapMillisMax * 1000 * pace)
    if (!running || now < this.#sample.now || hasOvershot) this.#shown = now
    this.#sample = { now, running, pace, wallMillis, until }
  }

  /** Resets the clock for a new world. */
  clear(): void {
    this.#sample = { now: micros(0), running: false, pace: 0, wallMillis: 0, until: 0 }
    this.#shown = 0
  }

  at(wallMillis: number): Micros {
    const { now, running, pace, wallMillis: from, until } = this.#sample
    if (!running) return now
    const ahead = Math.min(gapMillisMax, Math.max(0, wallMillis - from)) * 1000 * pace
    this.#shown = Math.max(this.#shown, Math.min(until, Math.floor(now + ahead)))
    return micros(this.#shown)
  }
}
