import { firstLesson } from "../../teaching/lessons/content.ts"
import { library, loadLibrary } from "../course/library.ts"
import { openCourseHome, openSandbox } from "../course/navigate.ts"
import { focusDiagram } from "../state/diagram-focus.ts"
import { settings, showTab } from "../state/settings.ts"
import { storage } from "../state/storage.ts"
import { lessonStore, beginLoad } from "../state/lesson-store.ts"

const key = "been-here"

/**
 * Whether this is the browser's first visit, and not from a shared link. It returns true at most once. If storage does
 * not work it returns false, because otherwise every visit would count as the first.
 */
export function isNewcomer(): boolean {
  const isNew = storage.getItem(key) === null && location.hash.length < 2
  return storage.setItem(key, "yes") && isNew
}

/** Shows a newcomer only the lesson and the cluster. The other panes open when they are needed. */
export function welcome(): void {
  settings.setState({ panelOpen: false, dockOpen: false })
  lessonStore.setState({ isWelcome: true })
}

/** Closes the lesson, keeping its progress, and opens the sandbox. */
export function exploreAlone(): void {
  openSandbox()
  settings.setState({ lessonOpen: false, panel: "editor", panelOpen: true, dockOpen: true, sheet: "events" })
  focusDiagram()
}

/** Starts or resumes the first lesson. A site with a syllabus shows that instead, since it sets its own order. */
export function openFirstLesson(clusterReady?: Promise<void>): Promise<void> {
  const ready = Promise.all([loadLibrary(), clusterReady]).then(() => {
    if (library.getState().catalog?.syllabus && lessonStore.getState().preparing) openCourseHome()
  })
  return openLessonWhenReady(firstLesson, ready)
}

/** Opens the pane at once, which avoids a layout shift, and the lesson when the cluster is ready. */
export async function openLessonWhenReady(id: string, clusterReady?: Promise<void>): Promise<void> {
  const isCurrent = beginLoad()
  lessonStore.setState({ lesson: undefined, preparing: true })
  showTab("lesson")
  await clusterReady
  const { openLessonNamed } = await import("./lesson-runner.ts")
  if (isCurrent()) await openLessonNamed(id)
}
