import { micros, seconds, type Micros } from "../../../core/base/time.ts"

/**
 * The longest wall time over which the clock extrapolates. The engine's updates (frames) normally arrive with each
 * animation frame, so a longer gap is a stall.
 */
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
 * Extrapolates simulated time between frames from the last speed, so that slow motion is smooth. While the simulation
 * is paused it shows the exact time, and at a steady speed it never goes backwards.
 */
export class ModelClock {
  #sample: Sample = { now: micros(0), running: false, pace: 0, wallMillis: 0, until: 0 }
  #shown = 0

  /**
   * Syncs the clock to a frame. `pace` is in simulated seconds per real second. While an action is followed in slow
   * motion, `until` is the time of its next event, which the clock must not pass.
   */
  set(now: Micros, running: boolean, pace: number, wallMillis: number, until = Infinity): void {
    // After a drop from a high speed, the extrapolated time can be many seconds ahead of the engine. In that case, move
    // the clock back.
    const hasOvershot = this.#shown - now > Math.max(seconds(1), gapMillisMax * 1000 * pace)
    if (!running || now < this.#sample.now || hasOvershot) this.#shown = now
    this.#sample = { now, running, pace, wallMillis, until }
  }

  /** Resets the clock when another cluster is opened. */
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
