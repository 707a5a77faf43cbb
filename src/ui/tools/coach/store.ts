import { createStore } from "zustand/vanilla"
import type { Advice } from "../../../worker/protocol/coach.ts"

/** Advice that is on the screen. */
export interface Note extends Advice {
  /** The id of the terminal tab in which the command ran, or "editor". Undefined shows it in any terminal tab. */
  readonly place: string | undefined
  /** The machine that the command ran on; undefined for the laptop. */
  readonly host: string | undefined
  /** Whether that command tried to change something. */
  readonly isAboutAttempt: boolean
}

/** A line of a command's output that says "not simulated", for which the coach links to the manual. */
export interface Gap {
  /** The id of the terminal tab. */
  readonly place: string
  readonly line: string
  readonly command: string
}

export const coachStore = createStore<{ readonly note: Note | undefined; readonly gap?: Gap | undefined }>()(() => ({
  note: undefined,
}))

export const dismissNote = (): void => coachStore.setState({ note: undefined })

export const showNote = (note: Note | undefined): void => coachStore.setState({ note })

export const showGap = (gap: Gap): void => coachStore.setState({ gap })

export const clearAdvice = (): void => coachStore.setState({ note: undefined, gap: undefined })
