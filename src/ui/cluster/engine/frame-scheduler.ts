import { headStart } from "../../../worker/protocol/time.ts"
import { isBeforeOpening, type World } from "./world.ts"

/** The polling interval after a change, and at high speeds, where faster updates would be unreadable. */
const activeMillis = 100
/** How many polls at that interval follow a change, so that its effects, such as a command's output, show promptly. */
const activePolls = 10
/** The interval while only routine things happen in real time, such as user traffic. */
const routineMillis = 500
/** The interval while nobody is watching. A change in the cluster, or any input, ends it. */
const restingMillis = 5_000
/** A paused world changes only on request. */
const pausedMillis = 1_000
/**
 * The polling interval while a new cluster boots. Simulating its first minute takes about a second, and drawing each
 * step of it would take longer than that.
 */
const bootMillis = 600

export type Playback = Pick<World, "now" | "playing" | "skipping" | "speed"> & Partial<Pick<World, "scenarioRun">>

/** Whether the cluster is fast-forwarding through its first minute, or through a scenario's past. */
export const isBooting = (playback: Playback): boolean =>
  playback.skipping && (playback.now < headStart || isBeforeOpening(playback))

/**
 * Schedules frame requests: on the next animation frame while something changes, and otherwise after an interval that
 * depends on the playback. An animation frame costs the browser work even if nothing has changed.
 */
export class FrameScheduler {
  readonly #poll: () => void
  readonly #playback: () => Playback
  readonly #isInSight: () => boolean
  #isScheduled = false
  #pollsWhileHidden = false
  #turn = 0
  #pollsSinceChange = 0
  #idleTimer: ReturnType<typeof setTimeout> | undefined

  /** Unless `isInSight` is sure of it, each poll waits for an animation frame, which a hidden page does not get. */
  constructor(poll: () => void, playback: () => Playback, isInSight: () => boolean = () => false) {
    this.#isInSight = isInSight
    this.#playback = playback
    this.#poll = poll
  }

  /** Requests a frame on the next animation frame, because something has changed. */
  soon(): void {
    this.#pollsSinceChange = 0
    this.#schedule()
  }

  /**
   * Postpones the next poll until the simulated clock shows another second, unless something has just changed. An idle
   * cluster needs no more, because its clocks and heartbeat rings move once a second.
   */
  atNextSecond(): void {
    this.#postpone(1_000)
  }

  /** Keeps routine polls in step with the simulated clock, so that its seconds are shown evenly. */
  atRoutinePace(): void {
    this.#postpone(routineMillis)
  }

  /** Postpones the next poll even after a change, because nobody is watching. */
  rest(): void {
    this.#pollsSinceChange = activePolls
    this.#postpone(restingMillis)
  }

  /** Browsers give no animation frames to an iframe that is out of sight. With this on, a timer stands in for them. */
  pollWhileHidden(isOn: boolean): void {
    this.#pollsWhileHidden = isOn
    this.#isScheduled = false
    this.#schedule()
  }

  #schedule(): void {
    clearTimeout(this.#idleTimer)
    if (this.#isScheduled) return
    this.#isScheduled = true
    const turn = ++this.#turn
    const onFrame = (): void => {
      if (turn !== this.#turn || !this.#isScheduled) return
      this.#isScheduled = false
      this.#pollNow()
    }
    requestAnimationFrame(onFrame)
    if (this.#pollsWhileHidden) setTimeout(onFrame, activeMillis)
  }

  #postpone(periodMillis: number): void {
    if (this.#isScheduled || this.#pollsSinceChange < activePolls) return
    const elapsedMillis = Math.floor(this.#playback().now / 1_000)
    clearTimeout(this.#idleTimer)
    this.#idleTimer = setTimeout(() => this.#onTimer(), periodMillis - (elapsedMillis % periodMillis))
  }

  #onTimer(): void {
    if (this.#isInSight()) this.#pollNow()
    else this.#schedule()
  }

  #pollNow(): void {
    this.#idleTimer = setTimeout(() => this.#onTimer(), this.#intervalMillis())
    this.#pollsSinceChange++
    this.#poll()
  }

  #intervalMillis(): number {
    const playback = this.#playback()
    if (isBooting(playback)) return bootMillis
    if (playback.skipping || this.#pollsSinceChange < activePolls) return activeMillis
    if (!playback.playing) return pausedMillis
    return playback.speed > 1 ? activeMillis : routineMillis
  }
}
