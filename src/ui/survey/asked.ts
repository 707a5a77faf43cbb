import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"

interface Asked {
  readonly open: boolean
  /** The component whose failure impact to test. */
  readonly part: string | undefined
}

/** The state of the failure impact dialog. */
const asked = createStore<Asked>()(() => ({ open: false, part: undefined }))

export const useSurveyAsked = (): Asked => useStore(asked)

export const showSurvey = (open: boolean, part?: string): void => asked.setState({ open, part })
