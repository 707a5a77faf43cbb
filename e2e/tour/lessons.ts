// The lessons that can be toured, in the order of the course.
import { readActions, type Action } from "../../src/teaching/lessons/check/actions.ts"
import type { Lesson } from "../../src/teaching/lessons/contract.ts"
import { readLesson } from "../../src/teaching/lessons/read/lesson.ts"
import { filesIn, libraryIn } from "../../src/tooling/site/course.ts"

export interface CourseEntry {
  readonly id: string
  readonly track: string
  readonly isProject: boolean
  /** Whether a first visit opens it. */
  readonly isFirst: boolean
  readonly folder: string
}

const { courses } = libraryIn("lessons")

export const course: readonly CourseEntry[] = courses.flatMap(({ title, projects = false, lessons }, trackIndex) =>
  lessons.map(({ id, folder }, index) => ({
    id,
    track: title,
    isProject: projects,
    isFirst: trackIndex === 0 && index === 0,
    folder: `lessons/${folder}`,
  })),
)

/** The lesson with this id, or the lessons of the track with this title. */
export const lessonsNamed = (name: string): readonly CourseEntry[] =>
  course.filter(({ id, track }) => id === name || track.toLowerCase() === name.toLowerCase())

export function readWithSolution({ id, folder }: CourseEntry): { lesson: Lesson; solution: readonly Action[] } {
  const files = filesIn(folder)
  const lesson = readLesson(files)
  const { actions, problems } = readActions(files, "solve.txt")
  if ("problems" in lesson || problems.length > 0)
    throw new Error(`The lesson ${id} has errors. To list them, run orrery lesson check ${folder}`)
  return { lesson, solution: actions }
}
