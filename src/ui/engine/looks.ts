/**
 * The idle polling interval. The clock's last digit changes this often, and updates during a skip are unreadable if
 * they come faster.
 */
const restMillis = 100
/** A new cluster's first minute takes about a second, and drawing each step of it would take longer than that. */
const bootRestMillis = 600

/**
 * Schedules frame requests: on the next animation frame while something changes, and otherwise after an idle interval.
 * An animation frame costs the browser work even if nothing has changed.
 */
export class Looks {
  readonly #look: () => void
  readonly #isBooting: () => boolean
  #waits = false
  #rest: ReturnType<typeof setTimeout> | undefined

  constructor(look: () => void, isBooting: () => boolean) {
    this.#isBooting = isBooting
    this.#look = look
  }

  /** Requests a frame on the next animation frame. */
  soon(): void {
    clearTimeout(this.#rest)
    if (this.#waits) return
    this.#waits = true
    requestAnimationFrame(() => {
      this.#waits = false
      this.#rest = setTimeout(() => this.soon(), this.#isBooting() ? bootRestMillis : restMillis)
      this.#look()
    })
  }
}
