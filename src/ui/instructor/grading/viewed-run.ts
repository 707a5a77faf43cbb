import { createStore } from "zustand/vanilla"
import { recordingFrom } from "../../navigation/destination.ts"
import { closeOverlay } from "../../navigation/links.ts"
import { navigate } from "../../navigation/navigate.ts"
import type { Saved } from "../../../worker/protocol/time.ts"

/** The student or file whose run the instructor has opened from the grade sheet. */
export const viewedRun = createStore<string | undefined>()(() => undefined)

export function openRun(run: Saved, student: string): void {
  void navigate(recordingFrom({ type: "file", text: JSON.stringify(run) }))
  viewedRun.setState(student, true)
}

export function closeGrading(): void {
  viewedRun.setState(undefined, true)
  closeOverlay()
}
