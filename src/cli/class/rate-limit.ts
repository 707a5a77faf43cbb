const minuteMillis = 60_000

/** Allows each key a number of actions in a minute, after which all counts start again. */
export class RateLimit {
  readonly #max: number
  readonly #counts = new Map<string, number>()
  #startedAt = performance.now()

  constructor(perMinute: number) {
    this.#max = perMinute
  }

  /** Counts an action, and returns whether it is within the limit. */
  allows(key: string): boolean {
    if (performance.now() - this.#startedAt >= minuteMillis) {
      this.#counts.clear()
      this.#startedAt = performance.now()
    }
    const count = (this.#counts.get(key) ?? 0) + 1
    this.#counts.set(key, count)
    return count <= this.#max
  }
}
