import { useEffect } from "react"
import { createStore } from "zustand/vanilla"

/** The feedback on a failed check that was shown last. In a live class, the instructor sees it. */
export const failedCheck = createStore<{ readonly text: string }>()(() => ({ text: "" }))

/** Notes the feedback that a component shows, unless it is "". */
export function useFailedCheck(text: string): void {
  useEffect(() => {
    if (text !== "") failedCheck.setState({ text })
  }, [text])
}
