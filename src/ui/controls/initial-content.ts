import { firstLesson } from "../../teaching/lessons/content.ts"
import { library, loadLibrary } from "../course/library.ts"
import { beginOpening, openCourseHome } from "../course/navigate.ts"
import { hasOpening } from "../course/openings.ts"
import { lessonStore } from "../state/lesson-store.ts"

/** Offers a newcomer a way out of the lesson that opens for them. */
export const welcome = (): void => lessonStore.setState({ isWelcome: true })

/** Starts or resumes the first lesson. A site with a syllabus shows that instead, since it sets its own order. */
export function openFirstLesson(clusterReady?: Promise<void>): Promise<void> {
  // A site with openings has the built-in course, which has no syllabus.
  if (hasOpening(firstLesson)) return openLessonWhenReady(firstLesson, clusterReady)
  const ready = Promise.all([loadLibrary(), clusterReady]).then(() => {
    if (library.getState().catalog?.syllabus && lessonStore.getState().preparing) openCourseHome()
  })
  return openLessonWhenReady(firstLesson, ready)
}

/** Opens the pane at once, which avoids a layout shift, and the lesson when the cluster is ready. */
export async function openLessonWhenReady(id: string, clusterReady?: Promise<void>): Promise<void> {
  const isCurrent = beginOpening()
  const [{ openLessonNamed }] = await Promise.all([import("./lesson-runner.ts"), clusterReady])
  if (isCurrent()) await openLessonNamed(id)
}
