// Which tasks count towards mastery, and how they are stored. Like attempts at the task bank, they are kept among the
// results of scenarios, so that restarting a lesson, merging two files or using an older release loses none.
import type { Lesson, Step } from "./contract.ts"
import { waits, isTask } from "./lesson-state.ts"
import type { LessonRecord, Progress } from "./progress.ts"

type Steps = Pick<Lesson, "steps" | "lab">

/** The id of a checked task, under which its hints are counted; undefined for any other step. */
export const taskIdOf = (step: Step): string | undefined =>
  step.type === "check" ? step.goal : isTask(step) && "id" in step ? step.id : undefined

/** Whether the task hands over its solution: as code in its own text, or as a button. */
export function isGuided({ steps, lab }: Steps, task: number): boolean {
  // A lab has its solutions in its text, and nothing records whether they were read.
  if (lab) return true
  // Trying every value solves an experiment.
  if (steps[task]?.type === "experiment") return true
  const part = steps.slice(steps.slice(0, task).findLastIndex(waits) + 1, task)
  const hasButton = part.some((step) => step.type === "spotlight" && step.wish !== undefined)
  return hasButton || (steps[task] as Step).blocks.some(({ type }) => type === "code")
}

/** Whether the step is a task that was passed with no hint and no solution. A count of 0 is a hint that was closed. */
export function isUnaided(lesson: Steps, { walk, hints }: Pick<LessonRecord, "walk" | "hints">, task: number): boolean {
  const step = lesson.steps[task]
  const id = step && taskIdOf(step)
  // An attack tests all the work before it, so any hint has helped with it.
  if (step?.type === "attack" && Object.keys(hints).length > 0) return false
  return id !== undefined && walk.past[task] === "done" && !Object.hasOwn(hints, id) && !isGuided(lesson, task)
}

/** The name under which an unaided success is stored. `source` is a lesson's id, or "incident". */
export const unaidedName = (source: string, task: string): string => `unaided/${source}/${task}`

export interface UnaidedSuccess {
  readonly source: string
  readonly task: string
}

export const unaidedIn = (results: Progress["scenarios"]): readonly UnaidedSuccess[] =>
  Object.keys(results).flatMap((name) => {
    const [, source, task] = /^unaided\/([^/]+)\/(.+)$/.exec(name) ?? []
    return source && task ? [{ source, task }] : []
  })
