// The question that comes before anything that can end a graded run, or use up its time.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"

export interface EndQuestion {
  readonly about: "fastForward" | "spendTime" | "newRun" | "replace"
  readonly answer: (isConfirmed: boolean) => void
}

const endQuestion = createStore<EndQuestion | undefined>()(() => undefined)

export const useEndQuestion = (): EndQuestion | undefined => useStore(endQuestion)

/** Resolves to whether the user goes ahead. An abort, or a later question, counts as no. */
export function askBeforeEnding(about: EndQuestion["about"], signal?: AbortSignal): Promise<boolean> {
  endQuestion.getState()?.answer(false)
  return new Promise((resolve) => {
    const question: EndQuestion = {
      about,
      answer(isConfirmed) {
        if (endQuestion.getState() === question) endQuestion.setState(undefined, true)
        resolve(isConfirmed)
      },
    }
    signal?.addEventListener("abort", () => question.answer(false))
    endQuestion.setState(question, true)
  })
}
