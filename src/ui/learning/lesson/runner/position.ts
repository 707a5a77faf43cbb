// Where the learner is in a lesson.
import { seconds } from "../../../../core/base/time.ts"
import { waiting } from "../../../../teaching/lessons/lesson-state.ts"
import { startMarks } from "../../../../teaching/lessons/runs.ts"
import { notStarted, progressStore, type LessonRecord } from "../../course/progress.ts"
import { world } from "../../../cluster/engine/world.ts"
import { isRunningCluster } from "../../../cluster/saving/current-cluster.ts"
import type { Lesson, Step } from "../../../../teaching/lessons/contract.ts"
import { lessonStore } from "../lesson-store.ts"
import { currentPart, partsOf, stagedPart } from "../../../../teaching/lessons/parts.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"

export const lessonRecordOf = (lesson: Lesson): LessonRecord =>
  progressStore.getState().journeys[lesson.id] ?? notStarted

export const currentStep = (lesson: Lesson): Step | undefined =>
  lesson.steps[waiting(lesson, lessonRecordOf(lesson).walk) ?? -1]

export const isTimed = (step: Step | undefined): boolean =>
  step?.type === "check" &&
  world.getState().scenarioRun?.goals.find(({ name }) => name === step.goal)?.within !== undefined

export const goalsThatAre = (expected: "passed" | "failed"): readonly string[] =>
  world.getState().scenarioRun?.goals.flatMap(({ name, state }) => (state === expected ? [name] : [])) ?? []

/** Whether the learner still looks at the outcome of an earlier part. */
export function isAtOutcome(lesson: Lesson): boolean {
  const [parts, { walk }] = [partsOf(lesson), lessonRecordOf(lesson)]
  return stagedPart(lesson, parts, walk, lessonStore.getState().continuedTo) < currentPart(parts, walk)
}

/** The steps that wait for Continue. None do in an embed, whose host page may run the next task's commands at once. */
export function heldSteps(lesson: Lesson): readonly number[] {
  if (isEmbedded || !isAtOutcome(lesson)) return []
  const parts = partsOf(lesson)
  const { text = [], tasks = [] } = parts[currentPart(parts, lessonRecordOf(lesson).walk)] ?? {}
  return [...text, ...tasks]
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

/** The lesson itself sends inputs to the scenario and the Browser pane, which are not the learner's work. */
export function hasWorkedInStep(lesson: Lesson, { lines } = world.getState()): boolean {
  const { at: openedAt = 0 } = lessonRecordOf(lesson).checkpoint ?? {}
  return lines.some(({ at, tone, say }) => at >= openedAt && tone === "learner" && !/^(play|browser)\//.test(say))
}

/** A goal is first evaluated a moment after its step has opened. */
const firstEvaluationMax = seconds(1)

/**
 * Whether the goals of the open task, which have passed, needed nothing from it. That is so if the learner has not seen
 * the task yet. Otherwise, a goal with a time limit tests what happens during the task, even if it holds from the start.
 */
export function wasMetBeforeOpening(lesson: Lesson, goals: readonly string[]): boolean {
  if (isAtOutcome(lesson)) return true
  const { at: openedAt = 0 } = lessonRecordOf(lesson).checkpoint ?? {}
  const heldFromStart = (world.getState().scenarioRun?.goals ?? []).filter(
    ({ name, within, holdsSince = Infinity }) =>
      goals.includes(name) && within === undefined && holdsSince <= openedAt + firstEvaluationMax,
  )
  return heldFromStart.length === goals.length && !hasWorkedInStep(lesson)
}
