import { beginLoad, closeLesson, lessonStore } from "../state/lesson-store.ts"
import { leave, scenarioStore } from "./scenario-store.ts"
import { isEmbedded } from "../state/is-embedded.ts"
import { closePage, showPage, type PageName } from "../state/page.ts"
import { settings, showTab } from "../state/settings.ts"
import { openSandboxCluster } from "../saved-clusters/sandbox-cluster.ts"

/** Shows the pane's loading state. Returns a function that tells whether nothing else has been opened since. */
export function beginOpening(): () => boolean {
  const isCurrent = beginLoad()
  lessonStore.setState({ lesson: undefined, problems: [], preparing: true })
  showTab("lesson")
  return isCurrent
}

/** Leaves the lesson or scenario, whose progress and cluster are kept, for a page of the site. */
export function openSitePage(name: PageName, topic?: string): void {
  closeLesson()
  leave()
  // With the lesson pane left open, the next visit starts at the course.
  settings.setState({ lessonOpen: true })
  showPage(name, topic)
}

export const openCourseHome = (): void => openSitePage("course")

/** Leaves the lesson, scenario or page for the open cluster by itself. */
export function showCluster(): void {
  closeLesson()
  leave()
  closePage()
  if (!isEmbedded) settings.setState({ lessonOpen: false })
}

/** Shows the sandbox, with its own cluster and text. An embed has only the cluster that its author chose. */
export function openSandbox(): void {
  showCluster()
  if (!isEmbedded) void openSandboxCluster(beginLoad())
}

/** Shows the scenario that runs in the open cluster again. */
export function returnToScenario(): void {
  scenarioStore.setState({ leftClusterId: "" })
  showTab("lesson")
  closePage()
}
