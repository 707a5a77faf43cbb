import { firstLesson } from "../../teaching/lessons/content.ts"
import { library, loadLibrary } from "../course/library.ts"
import { openCourseHome } from "../course/navigate.ts"
import { showTab } from "../state/settings.ts"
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

/** Offers a newcomer a way out of the lesson that opens for them. */
export const welcome = (): void => lessonStore.setState({ isWelcome: true })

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
