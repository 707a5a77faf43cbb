import type { Micros } from "../../core/base/time.ts"

/**
 * Maps wall time to simulated time, and is the only place that does. Speeds are in simulated seconds per wall second.
 */
export class Pacer {
  #playing = false
  #speed = 1
  #wallMillis: number
  #model: number
  #actualSpeed = 0
  readonly #behindMillisMax: number

  /** If the engine lags by more than `behindMillisMax` of wall time, it does not try to catch up. */
  constructor(wallMillis: number, model: Micros, behindMillisMax = 100) {
    this.#behindMillisMax = behindMillisMax
    this.#wallMillis = wallMillis
    this.#model = model
  }

  get playing(): boolean {
    return this.#playing
  }

  /** The speed recently achieved. */
  get actualSpeed(): number {
    return this.#playing ? this.#actualSpeed : 0
  }

  set(playing: boolean, speed: number, wallMillis: number, now: Micros): void {
    this.#playing = playing
    this.#speed = Math.min(1000, Math.max(0.001, speed))
    this.anchor(wallMillis, now)
  }

  /**
   * Makes this wall time correspond to the simulated time `now`. Called after a pause, a step or a fast-forward, and
   * when the engine could not keep up.
   */
  anchor(wallMillis: number, now: Micros): void {
    this.#wallMillis = wallMillis
    this.#model = now
  }

  /** The simulated time that corresponds to this wall time. */
  target(wallMillis: number): Micros {
    return Math.floor(this.#model + Math.max(0, wallMillis - this.#wallMillis) * 1000 * this.#speed) as Micros
  }

  /** Records that the engine reached `now`, and re-anchors if it lags too far. */
  arrived(wallMillis: number, now: Micros): void {
    const elapsed = wallMillis - this.#wallMillis
    if (elapsed > 0) this.#actualSpeed = (now - this.#model) / 1000 / elapsed
    if ((this.target(wallMillis) - now) / 1000 / this.#speed > this.#behindMillisMax) this.anchor(wallMillis, now)
  }
}
