/**
 * The idle polling interval. The clock's last digit changes this often, and updates during a skip are unreadable if
 * they come faster.
 */
const idleMillis = 100
/** A new cluster's first minute takes about a second, and drawing each step of it would take longer than that. */
const bootIdleMillis = 600

/**
 * Schedules frame requests: on the next animation frame while something changes, and otherwise after an idle interval.
 * An animation frame costs the browser work even if nothing has changed.
 */
export class FrameScheduler {
  readonly #poll: () => void
  readonly #isBooting: () => boolean
  #isScheduled = false
  #idleTimer: ReturnType<typeof setTimeout> | undefined

  constructor(poll: () => void, isBooting: () => boolean) {
    this.#isBooting = isBooting
    this.#poll = poll
  }

  /** Requests a frame on the next animation frame. */
  soon(): void {
    clearTimeout(this.#idleTimer)
    if (this.#isScheduled) return
    this.#isScheduled = true
    requestAnimationFrame(() => {
      this.#isScheduled = false
      this.#idleTimer = setTimeout(() => this.soon(), this.#isBooting() ? bootIdleMillis : idleMillis)
      this.#poll()
    })
  }
}
