import { createStore } from "zustand/vanilla"
import { recordingFrom } from "../../navigation/destination.ts"
import { closeOverlay } from "../../navigation/links.ts"
import { navigate } from "../../navigation/navigate.ts"
import { closePane } from "../../view-state/settings.ts"
import type { Saved } from "../../../worker/protocol/time.ts"

/** The student or file whose run the instructor has opened from the class sheet. */
export const viewedRun = createStore<string | undefined>()(() => undefined)

/** A drill or an exam opens with its own pane. A lesson's cluster opens in the sandbox, and needs a `title`. */
export async function openRun(run: Saved, student: string, title?: string): Promise<void> {
  const opening = navigate({ ...recordingFrom({ type: "file", text: JSON.stringify(run) }), ...(title && { title }) })
  viewedRun.setState(student, true)
  // The editor holds the instructor's own text, which would look like the student's.
  if (await opening) closePane("editor")
}

export function closeGrading(): void {
  viewedRun.setState(undefined, true)
  closeOverlay()
}
