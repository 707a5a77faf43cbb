import { createStore } from "zustand/vanilla"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { recordingFrom } from "../../navigation/destination.ts"
import { closeOverlay } from "../../navigation/links.ts"
import { navigate } from "../../navigation/navigate.ts"
import { closePane } from "../../view-state/settings.ts"
import type { Saved } from "../../../worker/protocol/time.ts"

/** The student or file whose run the instructor has opened from the class sheet. It is "" until a run is open. */
export const viewedRun = createStore<string | undefined>()(() => undefined)

/** A drill or an exam opens with its own pane. A lesson's cluster opens in the sandbox, and needs a `title`. */
export async function openRun(run: Saved, student: string, title?: string): Promise<void> {
  const recording = recordingFrom({ type: "file", text: JSON.stringify(run) })
  const opening = navigate({ ...recording, ...(title && { title }) })
  viewedRun.setState((earlier) => earlier ?? "", true)
  await opening
  if (currentCluster.getState().id !== recording.id) return
  // The instructor may have closed the class sheet in the meantime.
  if (viewedRun.getState() !== undefined) viewedRun.setState(student, true)
  // The editor holds the instructor's own text, which would look like the student's.
  closePane("editor")
}

export function closeGrading(): void {
  viewedRun.setState(undefined, true)
  closeOverlay()
}
