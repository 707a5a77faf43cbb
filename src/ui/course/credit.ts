import type { Lesson } from "../../teaching/lessons/contract.ts"
import { isUnaided, taskIdOf, unaidedName } from "../../teaching/lessons/unaided.ts"
import { addScenarioResult, progressStore } from "./progress.ts"

/** Records a task or incident that was solved with no hint and no solution, once. */
export function creditUnaided(source: string, task: string): void {
  const name = unaidedName(source, task)
  if (!progressStore.getState().scenarios[name])
    addScenarioResult(name, { passed: true, points: 1, pointsMax: 1, endedAt: Date.now() })
}

/** Records the unaided tasks of the learner's current attempt at a lesson. */
export function creditUnaidedTasks(lesson: Lesson): void {
  const record = progressStore.getState().journeys[lesson.id]
  for (const [index, step] of lesson.steps.entries()) {
    const task = taskIdOf(step)
    if (record && task !== undefined && isUnaided(lesson, record, index)) creditUnaided(lesson.id, task)
  }
}
