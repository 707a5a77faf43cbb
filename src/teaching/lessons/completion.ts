import type { Lesson } from "./contract.ts"
import { waits, type LessonState, isTask } from "./lesson-state.ts"
import type { LessonRecord } from "./progress.ts"

/**
 * Whether an attempt that has reached the end earns "Completed": no task was skipped. Questions and runs may be skipped,
 * unless the lesson has nothing else.
 */
export function isCompleted({ steps }: Pick<Lesson, "steps">, { past }: LessonState): boolean {
  const actions = steps.flatMap((step, i) => (waits(step) ? [{ step, isDone: past[i] === "done" }] : []))
  const tasks = actions.filter(({ step }) => isTask(step))
  return (tasks.length > 0 ? tasks : actions).every(({ isDone }) => isDone)
}

/** "skimmed" is a lesson that was read to its end with a task skipped. */
export type LessonStatus = "new" | "begun" | "skimmed" | "completed"

export function lessonStatus(record: LessonRecord | undefined): LessonStatus {
  if (!record) return "new"
  if (record.doneAt !== undefined) return "completed"
  const { steps = [], walk } = record
  const last = steps.length - 1
  const isWaiting =
    /^(check|predict|run|attack|read|experiment)\b[^/]*$/.test(steps[last] ?? "") && walk.past[last] === undefined
  return last >= 0 && walk.open > last && !isWaiting ? "skimmed" : "begun"
}
