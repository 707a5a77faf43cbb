import { lessonsIn, library, loadLibrary } from "../course/library.ts"
import { beginOpening, returnToScenario, showCluster } from "../course/navigate.ts"
import { lessonWithCluster } from "../course/progress.ts"
import { leave, scenarioStore } from "../course/scenario-store.ts"
import { isLessonActivity } from "../saved-clusters/activity.ts"
import { latestClusterId, switchToCluster } from "../saved-clusters/autosave.ts"
import { activityIn, type SavedCluster } from "../saved-clusters/cluster-store.ts"
import { isSandboxCluster } from "../saved-clusters/label.ts"
import { savedClusters } from "../saved-clusters/state.ts"
import { closeLesson } from "../state/lesson-store.ts"
import { openLessonWhenReady } from "./initial-content.ts"

/** Opens a saved cluster together with the lesson or scenario that it belongs to, or else in the sandbox. */
export async function openCluster(cluster: SavedCluster): Promise<void> {
  const lesson = lessonWithCluster(cluster.id)
  if (lesson !== undefined && (await isInLibrary(lesson))) {
    leave()
    return openLessonWhenReady(lesson)
  }
  if (!(await switchToCluster(cluster.id)) || latestClusterId() !== cluster.id) return
  leave()
  // An earlier attempt at a lesson, or a lesson that was removed, has no progress to show.
  if (isSandboxCluster(cluster) || isLessonActivity(activityIn(cluster))) return showCluster()
  // Until the replay ends, the page would take the cluster for a sandbox and add that to the browser's history.
  const isCurrent = beginOpening()
  await replayEnds()
  if (!isCurrent()) return
  closeLesson()
  scenarioStore.setState({ lastSetup: undefined, preparing: false })
  returnToScenario()
}

async function isInLibrary(lessonId: string): Promise<boolean> {
  await loadLibrary()
  return lessonsIn(library.getState()).some(({ id }) => id === lessonId)
}

const replayEnds = (): Promise<void> =>
  new Promise((resolve) => {
    const check = (): void => {
      if (savedClusters.getState().openingId !== undefined) return
      stop()
      resolve()
    }
    const stop = savedClusters.subscribe(check)
    check()
  })
