import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"

/** The speed of a fast-forward that could end a graded run, while the user is asked about it. */
const endQuestion = createStore<{ readonly speed: number } | undefined>()(() => undefined)

export const useEndQuestion = (): { readonly speed: number } | undefined => useStore(endQuestion)

export const askBeforeEnding = (speed: number): void => endQuestion.setState({ speed }, true)

export const closeEndQuestion = (): void => endQuestion.setState(undefined, true)
