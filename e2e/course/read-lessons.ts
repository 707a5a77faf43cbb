// Reading the whole course takes seconds, so the tests that share a process share its lessons.
import { filesIn } from "../../src/cli/lesson-folders.ts"
import type { Lesson } from "../../src/teaching/lessons/contract.ts"
import { readLesson } from "../../src/teaching/lessons/read/lesson.ts"

const lessons = new Map<string, Lesson>()

/** The lesson in a folder of the course. Throws if it has problems. */
export function lessonIn(folder: string): Lesson {
  const lesson = lessons.get(folder) ?? readLesson(filesIn(folder))
  if ("problems" in lesson) throw new Error(`${folder}: ${JSON.stringify(lesson.problems)}`)
  lessons.set(folder, lesson)
  return lesson
}
