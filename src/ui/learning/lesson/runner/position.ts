// Where the learner is in a lesson.
import { waiting } from "../../../../teaching/lessons/lesson-state.ts"
import { startMarks } from "../../../../teaching/lessons/runs.ts"
import { notStarted, progressStore, type LessonRecord } from "../../course/progress.ts"
import { world } from "../../../cluster/engine/world.ts"
import { isRunningCluster } from "../../../cluster/saving/current-cluster.ts"
import type { Lesson, Step } from "../../../../teaching/lessons/contract.ts"

export const lessonRecordOf = (lesson: Lesson): LessonRecord =>
  progressStore.getState().journeys[lesson.id] ?? notStarted

export const currentStep = (lesson: Lesson): Step | undefined =>
  lesson.steps[waiting(lesson, lessonRecordOf(lesson).walk) ?? -1]

export const isTimed = (step: Step | undefined): boolean =>
  step?.type === "check" &&
  world.getState().scenarioRun?.goals.find(({ name }) => name === step.goal)?.within !== undefined

export const heldMarks = (lesson: Lesson): readonly string[] =>
  startMarks(lesson, waiting(lesson, lessonRecordOf(lesson).walk))

export function checkpointNow(): NonNullable<LessonRecord["checkpoint"]> {
  const { now, branch } = world.getState()
  return { at: now, branch }
}

/** Whether the lesson's cluster is the one that is running. */
export const isHere = (lesson: Lesson): boolean => isRunningCluster(lessonRecordOf(lesson).cluster)
