import { translateMessage } from "../../../../messages/format.ts"
import { seek } from "../../../cluster/engine/connection.ts"
import { refuse, world } from "../../../cluster/engine/world.ts"
import { downloadBlob } from "../../../platform/download.ts"
import { type LectureTask, endLecture } from "../../../view-state/lecture.ts"
import { loadScreen } from "../terminal-panel.tsx"
import { captureView, showMomentView, type MomentView } from "../view.ts"
import { setStageStatus } from "../stage-state.ts"

type Export = Exclude<LectureTask, { type: "lecture" }>

/** Runs an export on the stage. Returns a function that cancels it, and puts the cluster and the view back. */
export function startExport(task: Export): () => void {
  const { branch, now, booted } = world.getState()
  const view = captureView()
  const cancel = new AbortController()
  const onKey = (event: KeyboardEvent): void => {
    // The page's shortcuts would move the cluster.
    event.stopImmediatePropagation()
    if (event.key === "Escape") endLecture()
  }
  addEventListener("keydown", onKey, true)
  setStageStatus(translateMessage("lecture>stage>preparing"))
  save(task, view, cancel.signal).then(endLecture, (error: unknown) => {
    if (cancel.signal.aborted) return
    endLecture()
    refuse({ message: translateMessage("lecture>export>failed", { error: String(error) }) })
  })
  return () => {
    cancel.abort()
    removeEventListener("keydown", onKey, true)
    if (world.getState().booted !== booted) return
    seek(now, branch)
    showMomentView(view)
  }
}

async function save(task: Export, view: MomentView, signal: AbortSignal): Promise<void> {
  await loadScreen(translateMessage("lecture>stage>terminal"))
  if (task.type === "images") downloadBlob("orrery-moments.zip", await (await import("./images.ts")).zipImages(signal))
  else downloadBlob("orrery.gif", await (await import("./animation.ts")).recordClip(task.clip, view, signal))
}
