/** A request to play or pause, until the frames show its effect. */
export class PendingPlayback {
  #playing = false
  #framesLeft = 0

  /** Undefined if the latest frame is up to date. */
  get playing(): boolean | undefined {
    return this.#framesLeft > 0 ? this.#playing : undefined
  }

  request(playing: boolean): void {
    this.#playing = playing
    // One frame from before the request can still be on its way.
    this.#framesLeft = 2
  }

  onFrame(playing: boolean): void {
    this.#framesLeft = playing === this.#playing ? 0 : Math.max(0, this.#framesLeft - 1)
  }

  clear(): void {
    this.#framesLeft = 0
  }
}
