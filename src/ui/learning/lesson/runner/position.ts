// Where the learner is in a lesson.
import { waiting } from "../../../../teaching/lessons/lesson-state.ts"
import { startMarks } from "../../../../teaching/lessons/runs.ts"
import { notStarted, progressStore, type LessonRecord } from "../../course/progress.ts"
import { world } from "../../../cluster/engine/world.ts"
import { isRunningCluster } from "../../../cluster/saving/current-cluster.ts"
import type { Lesson, Step } from "../../../../teaching/lessons/contract.ts"
import { lessonStore } from "../lesson-store.ts"
import { currentPart, partsOf, stagedPart } from "../parts.ts"

export const lessonRecordOf = (lesson: Lesson): LessonRecord =>
  progressStore.getState().journeys[lesson.id] ?? notStarted

export const currentStep = (lesson: Lesson): Step | undefined =>
  lesson.steps[waiting(lesson, lessonRecordOf(lesson).walk) ?? -1]

export const isTimed = (step: Step | undefined): boolean =>
  step?.type === "check" &&
  world.getState().scenarioRun?.goals.find(({ name }) => name === step.goal)?.within !== undefined

/** The steps of the current part, while the learner still looks at the outcome of an earlier one. */
export function heldSteps(lesson: Lesson): readonly number[] {
  const [parts, { walk }] = [partsOf(lesson), lessonRecordOf(lesson)]
  const current = currentPart(parts, walk)
  const { text = [], tasks = [] } = parts[current] ?? {}
  return stagedPart(lesson, parts, walk, lessonStore.getState().continuedTo) < current ? [...text, ...tasks] : []
}

/** The marks of open steps that wait for the learner to continue, or to start a run. */
export const heldMarks = (lesson: Lesson): readonly string[] => [
  ...heldSteps(lesson).flatMap((index) => (lesson.steps[index]?.type === "mark" ? [lesson.steps[index].id] : [])),
  ...startMarks(lesson, waiting(lesson, lessonRecordOf(lesson).walk)),
]

export function checkpointNow(): NonNullable<LessonRecord["checkpoint"]> {
  const { now, branch } = world.getState()
  return { at: now, branch }
}

/** Whether the lesson's cluster is the one that is running. */
export const isHere = (lesson: Lesson): boolean => isRunningCluster(lessonRecordOf(lesson).cluster)
