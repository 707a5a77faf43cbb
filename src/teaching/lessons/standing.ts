// What a student's progress is worth. The course home, the hand-in window, SCORM and the class sheet all count with this.
import { assignedSeed } from "../practice/assigned.ts"
import type { DrawnExamAssignment, ScenarioAssignment, Terms, Lesson } from "./contract.ts"
import { isDoneFor } from "./done-for.ts"
import { earnedTasks, type LessonRecord } from "./progress.ts"
import { tasksAmong } from "./step-ids.ts"
import { goalsAt, isRequirement, waiting } from "./lesson-state.ts"

export interface Score {
  readonly points: number
  readonly pointsMax: number
  readonly passed: boolean
}

/**
 * One point for each task that the learner passed themselves, in any attempt. A completed lesson stays so when a task
 * is added to it.
 */
export function lessonScore(record: LessonRecord): Score {
  const earned = earnedTasks(record)
  const tasks = tasksAmong(record.steps ?? [])
  const points = tasks.filter((task) => Object.hasOwn(earned, task)).length
  const withheld = tasks.filter((task) => !Object.hasOwn(earned, task) && record.doneFor?.[task] !== undefined).length
  if (record.doneAt !== undefined) return { points, pointsMax: points + withheld, passed: withheld === 0 }
  return { points, pointsMax: tasks.length, passed: points > 0 && points === tasks.length }
}

/** The requirements of the open checklist whose goals have `passed`, as additions to the record's `earned`. */
export function newlyMet(
  lesson: Lesson,
  record: LessonRecord,
  passed: readonly string[],
): Readonly<Record<string, string>> {
  const open = waiting(lesson, record.walk) ?? -1
  const met = isRequirement(lesson.steps[open]) ? goalsAt(lesson, open).filter((goal) => passed.includes(goal)) : []
  const tasks = met
    .map((goal) => `check:${goal}`)
    .filter((task) => record.earned?.[task] !== record.cluster && !isDoneFor(record, task))
  return Object.fromEntries(tasks.map((task) => [task, record.cluster]))
}

/** From 0 to 1. Work that has no points is all or nothing. */
export const shareOf = ({ points, pointsMax, passed }: Score): number =>
  pointsMax > 0 ? points / pointsMax : Number(passed)

const weightOf = ({ weight = 1 }: Terms): number => weight

/** The weighted mean of the assignments' shares, in percent with one decimal. Work that is missing counts as 0. */
export function totalPercent<T extends Terms>(
  assignments: readonly T[],
  scoreOf: (each: T) => Score | undefined,
): number {
  let [earned, weights] = [0, 0]
  for (const assignment of assignments) {
    const score = scoreOf(assignment)
    earned += score ? weightOf(assignment) * shareOf(score) : 0
    weights += weightOf(assignment)
  }
  return weights > 0 ? Math.round((1_000 * earned) / weights) / 10 : 0
}

/** The name under which the result of an assigned run is saved, beside the drill's best result of any seed. */
export const assignedResultName = (drill: string, seed: number): string => `assigned/${drill}/${seed}`

/** The name under which progress has the result of a drill or exam. An incident's is that of the one drawn. */
export function resultNameOf(assignment: ScenarioAssignment | DrawnExamAssignment, student: string): string {
  if ("pool" in assignment) return assignment.id
  const { kind, name } = assignment
  return kind === "drill" ? assignedResultName(name, assignedSeed(assignment, student)) : name
}
