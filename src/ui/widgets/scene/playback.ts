import { createStore, type StoreApi } from "zustand"
import type { Interval } from "../../../worker/protocol/history.ts"
import { playSeconds, type Pace } from "./pace.ts"

/** Relates a playing film to the wall clock. Animations that follow it stay in step with each other. */
export interface Clock {
  /** The `performance.now()` at which the film was at its start. */
  readonly origin: number
  readonly pace: Pace
}

export interface PlaybackState {
  /** Undefined while the figure rests on its moment. */
  readonly at: number | undefined
  /** Only the reader can pause. A figure that is "about to play" is still, until it is in view and its delay is over. */
  readonly mode: "aboutToPlay" | "playing" | "resting" | "paused"
  /** Set while the playhead moves. `at` then follows it in steps, and what must move smoothly is animated by this. */
  readonly clock?: Clock | undefined
}

export interface Film {
  readonly axis: Interval
  readonly pace: Pace
  readonly moment: number
}

/** The share of a scene that must be in view for it to start by itself. */
export const autoplayShare = 0.6
/** The new run is first shown at the old one's time, so that the reader compares like with like. */
const replayDelayMillis = 1_000
/** The end stays in view for a while, because its counters are the figure's result. */
const endSeconds = 1.5
/** How often the cards and counters of a playing figure are brought up to date. */
const stepMillis = 100
/** After a longer gap, as in a hidden tab, the film continues where it was. */
const stallMillis = 1_000

const prefersStill = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches

/**
 * The one playhead of a figure. It plays once when the figure comes into view, and again when another run is chosen,
 * and then rests on the moment that matters. Once the reader has paused or dragged it, it stays where it is. No timer
 * and no animation frame is pending while it is still or out of view.
 */
export class Playback {
  readonly store: StoreApi<PlaybackState> = createStore<PlaybackState>()(() => ({
    at: undefined,
    mode: prefersStill() ? "resting" : "aboutToPlay",
  }))
  #film: Film | undefined
  #visibleShare = 0
  #delayMillis = 0
  #cancel: (() => void) | undefined

  /** Call it whenever the run, or its moment, changes. */
  show(film: Film): void {
    this.#film = film
    if (!this.#cancel) this.#resume()
  }

  setVisibleShare(share: number): void {
    const playsOn = share > 0 && this.store.getState().clock !== undefined
    this.#visibleShare = share
    if (!playsOn) this.#resume()
  }

  replay(): void {
    if (this.store.getState().mode === "paused" || prefersStill()) return
    this.#delayMillis = replayDelayMillis
    this.#set({ mode: "aboutToPlay" })
  }

  /** Continues from where the reader has paused, and otherwise starts from the beginning. */
  play(): void {
    const { at, mode } = this.store.getState()
    const { from = 0, until = 0 } = this.#film?.axis ?? {}
    this.#set({ at: mode === "paused" && at !== undefined && at < until ? at : from, mode: "playing" })
  }

  pause(): void {
    const { clock, at } = this.store.getState()
    const exact = clock?.pace.timeAt((performance.now() - clock.origin) / 1_000)
    this.#set({ mode: "paused", at: exact === undefined ? at : Math.min(exact, this.#film?.axis.until ?? exact) })
  }

  seek(at: number): void {
    this.#set({ at, mode: "paused" })
  }

  rest(): void {
    this.#set({ at: undefined, mode: "resting" })
  }

  #set(state: Partial<PlaybackState>): void {
    this.store.setState(state)
    this.#resume()
  }

  #resume(): void {
    this.#cancel?.()
    this.#cancel = undefined
    const { mode, at, clock } = this.store.getState()
    if (clock) this.store.setState({ clock: undefined })
    if (this.#visibleShare === 0 || !this.#film) return
    if (mode === "playing") this.#animate(this.#film, at ?? this.#film.axis.from)
    if (mode !== "aboutToPlay" || this.#visibleShare < autoplayShare) return
    const timer = setTimeout(() => this.play(), this.#delayMillis)
    this.#cancel = () => clearTimeout(timer)
  }

  /** A change of pace takes effect with the next play, so that the playhead never jumps. */
  #animate({ axis, pace }: Film, from: number): void {
    let clock: Clock | undefined
    let watched = pace.watchedAt(from)
    let steppedAt = -Infinity
    let timer: ReturnType<typeof setTimeout> | undefined
    const step = (): void => {
      const now = performance.now()
      if (!clock || now - steppedAt > stallMillis) clock = { origin: now - watched * 1_000, pace }
      steppedAt = now
      watched = (now - clock.origin) / 1_000
      if (watched > playSeconds + endSeconds) return this.rest()
      const at = Math.min(axis.until, pace.timeAt(watched))
      this.store.setState({ at, clock: watched < playSeconds ? clock : undefined })
      // A hidden tab gets no animation frame, so the film waits for its reader.
      timer = setTimeout(() => (frame = requestAnimationFrame(step)), stepMillis)
    }
    let frame = requestAnimationFrame(step)
    this.#cancel = () => {
      clearTimeout(timer)
      cancelAnimationFrame(frame)
    }
  }
}
