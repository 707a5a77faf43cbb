/** A wall clock that does not count the time while it is suspended. */
export class SuspendableClock {
  readonly #wallMillis: () => number
  #suspendedAt: number | undefined
  #uncountedMillis = 0

  constructor(wallMillis: () => number) {
    this.#wallMillis = wallMillis
  }

  get millis(): number {
    return (this.#suspendedAt ?? this.#wallMillis()) - this.#uncountedMillis
  }

  get isSuspended(): boolean {
    return this.#suspendedAt !== undefined
  }

  setSuspended(suspended: boolean): void {
    if (suspended) this.#suspendedAt ??= this.#wallMillis()
    else if (this.#suspendedAt !== undefined) {
      this.#uncountedMillis += this.#wallMillis() - this.#suspendedAt
      this.#suspendedAt = undefined
    }
  }
}
