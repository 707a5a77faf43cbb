// Opens what an address asks for.
import { unreachable } from "../../core/base/assert.ts"
import { library, lessonsIn, loadLibrary, reportIfUnknown } from "../course/library.ts"
import {
  beginOpening,
  openCourseHome,
  openSitePage,
  openSandbox,
  returnToScenario,
  showCluster,
} from "../course/navigate.ts"
import { openGrading } from "../course/grading-store.ts"
import { openLessonWhenReady } from "../controls/initial-content.ts"
import { closeLesson } from "../state/lesson-store.ts"
import { setQuizOpen } from "../quiz/window-state.ts"
import { latestClusterId, switchToCluster } from "../saved-clusters/autosave.ts"
import { savedClusters } from "../saved-clusters/state.ts"
import { leave, scenarioStore } from "../course/scenario-store.ts"
import { pageHasCluster } from "../saved-clusters/start-scenario.ts"
import { linkedScenario } from "../state/scenario-link.ts"
import { isFileTarget, type Destination } from "./address.ts"
import type { EntryState } from "./entry.ts"

/** Pages show at once. For a lesson or scenario the pane opens at once, and it starts when the cluster is ready. */
export async function openDestination(
  destination: Destination,
  state: EntryState,
  clusterReady: Promise<void>,
): Promise<void> {
  switch (destination.type) {
    case "page":
      return openSitePage(destination.page.name, destination.page.topic)
    case "quiz":
      openCourseHome()
      return setQuizOpen(true)
    case "grade":
      return clusterReady.then(openGrading)
    case "sandbox":
      return openSandbox()
    case "example":
      showCluster()
      return (await import("./open-example.ts")).openExample(destination, clusterReady)
    case "default":
      if (state.cluster === undefined || !(await continueRun(state.cluster, clusterReady))) openSandbox()
      return
    case "lesson":
      return openLesson(destination.target, state, clusterReady)
    case "scenario":
      return openScenario(destination.target, state, clusterReady)
    default:
      return unreachable(destination)
  }
}

async function openFile(url: string, clusterReady: Promise<void>): Promise<void> {
  const isCurrent = beginOpening()
  const [{ openUrl, openLinked }] = await Promise.all([import("../controls/import-material.ts"), clusterReady])
  if (isCurrent()) await (url === linkedScenario ? openLinked() : openUrl(url))
}

async function openLesson(target: string, { lesson }: EntryState, clusterReady: Promise<void>): Promise<void> {
  leave()
  if (isFileTarget(target)) {
    const isCurrent = beginOpening()
    await loadLibrary()
    if (!isCurrent()) return
    if (!lessonsIn(library.getState()).some(({ id }) => id === lesson)) return openFile(target, clusterReady)
  }
  await openLessonWhenReady(lesson ?? target, clusterReady)
  reportIfUnknown(lesson ?? target)
}

async function openScenario(target: string, { cluster }: EntryState, clusterReady: Promise<void>): Promise<void> {
  if (cluster !== undefined && (await continueRun(cluster, clusterReady))) return
  if (isFileTarget(target) || target === linkedScenario) return openFile(target, clusterReady)
  const isCurrent = beginOpening()
  const [{ chooseNamed }] = await Promise.all([import("../controls/scenario.ts"), clusterReady])
  if (isCurrent()) await chooseNamed(target)
}

/** Returns to the run that a history entry showed. False if its cluster is gone. */
async function continueRun(cluster: string, clusterReady: Promise<void>): Promise<boolean> {
  const isCurrent = beginOpening()
  await clusterReady.then(pageHasCluster)
  if (!isCurrent()) return true
  const isHere = latestClusterId() === cluster
  if (!isHere && !savedClusters.getState().clusters.some(({ id }) => id === cluster)) return false
  const isOpen = await switchToCluster(cluster)
  if (!isCurrent()) return true
  // Another tab has it open, which the refusal says.
  if (!isOpen) openCourseHome()
  else {
    closeLesson()
    scenarioStore.setState({
      chosen: undefined,
      broken: undefined,
      ...(!isHere && { lastSetup: undefined, preparing: false }),
    })
    returnToScenario()
  }
  return true
}
