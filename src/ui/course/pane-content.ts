import { useSyncExternalStore } from "react"
import { world } from "../engine/world.ts"
import { savedClusters } from "../saved-clusters/state.ts"
import { isStartPageShown, scenarioStore } from "./scenario-store.ts"
import { lessonStore } from "../state/lesson-store.ts"
import { lessonWithCluster, progressStore } from "./progress.ts"

/** What the pane beside the diagram has to show. */
export type PaneContent = "exam" | "lesson" | "scenario" | undefined

/** Whether the open cluster is a lesson's. A shared link may open another user's, which is not in this one's progress. */
export function isLessonCluster(): boolean {
  const { id } = savedClusters.getState()
  const isOwn = id !== "" && lessonWithCluster(id) !== undefined
  return isOwn || world.getState().scenarioRun?.isOfLesson === true
}

/** The exam if there is one, or else the open lesson, or else a scenario that is chosen or running. */
export function paneContent(): PaneContent {
  const { lesson, preparing, problems } = lessonStore.getState()
  const scenario = scenarioStore.getState()
  const { exam, scenarioRun } = world.getState()
  const isChosen = scenario.chosen !== undefined || scenario.broken !== undefined
  if (exam && !isChosen) return "exam"
  if (lesson !== undefined || preparing || problems.length > 0) return "lesson"
  const isRunning = scenario.isInstructorOpen || (scenarioRun !== undefined && !isLessonCluster())
  const isLeft = scenario.leftClusterId === savedClusters.getState().id
  return isChosen || scenario.preparing || (isRunning && !isLeft) ? "scenario" : undefined
}

/** Whether the scenario that is running, or being prepared, is a task for practice. */
export function isPractice(): boolean {
  const { preparing, lastSetup } = scenarioStore.getState()
  if (isStartPageShown()) return false
  return (preparing ? lastSetup?.script["practice"] : world.getState().scenarioRun?.taskList?.isPractice) === true
}

/** Calls the listener whenever the pane's content may have changed. */
export function onPaneContent(listener: () => void): () => void {
  const stops = [lessonStore, scenarioStore, world, savedClusters, progressStore].map((store) =>
    store.subscribe(listener),
  )
  return () => stops.forEach((stop) => stop())
}

export const usePaneContent = (): PaneContent => useSyncExternalStore(onPaneContent, paneContent)
