// Where a rewind lands: after a task's set-up, and before a delayed fault that the task is about.
import type { Micros } from "../../core/base/time.ts"
import type { ScenarioRunView } from "../../world/scenarios/view.ts"
import type { Lesson, Step } from "./contract.ts"
import { inlinesIn } from "./expressions.ts"
import { goalsAt, groupAt, isRequirement, waits } from "./lesson-state.ts"

type Steps = Pick<Lesson, "steps">
type Run = Pick<ScenarioRunView, "marks" | "goals">

/** A rewind returns to `from`, and then runs to `to` without the learner's actions. */
export interface Landing {
  readonly from: Micros
  readonly to: Micros
}

/** Undefined if the mark is not set. */
export function landingAt({ steps }: Steps, run: Run | undefined, mark: string | undefined): Landing | undefined {
  const found = run?.marks.find(({ name }) => name === mark)
  if (!found) return undefined
  const { at, setUpAt = at } = found
  const index = steps.findIndex((step) => step.type === "mark" && step.id === mark)
  const next = steps.slice(index).find(({ type }) => type === "run" || type === "check")
  // What follows the mark of a run is there to be watched.
  return { from: at, to: next?.type === "check" ? setUpAt : at }
}

/** The task at `index`, and the steps since the learner last had something to do. */
function stepsLeadingTo({ steps }: Steps, index: number): readonly Step[] {
  const [first = index] = groupAt({ steps }, index)
  return steps.slice(steps.slice(0, first).findLastIndex(waits) + 1, index + 1)
}

/** The marks that are set when the task at `index` opens. */
export const ownMarks = (lesson: Steps, index: number): readonly string[] =>
  stepsLeadingTo(lesson, index).flatMap((step) => (step.type === "mark" ? [step.id] : []))

/** The marks that a task, its hints and the text that leads to it link to. */
export function linkedMarks(lesson: Steps, index: number): readonly string[] {
  const marks = stepsLeadingTo(lesson, index).flatMap((step): readonly string[] => {
    if (step.type === "explain") return []
    if (step.type === "mark") return step.blocks.length > 0 ? [step.id] : []
    return inlinesIn([...step.blocks, ...("hints" in step ? step.hints.flat() : [])]).flatMap((inline) =>
      typeof inline !== "string" && "to" in inline && inline.to.startsWith("#") ? [inline.to.slice(1)] : [],
    )
  })
  return [...new Set(marks)]
}

/** The mark before the fault that starts a task's time limit. */
function faultMark(lesson: Steps, run: Run | undefined, index: number): string | undefined {
  const goals = goalsAt(lesson, index)
  return run?.goals.find(({ name, within }) => goals.includes(name) && within !== undefined)?.openingStep?.mark
}

/** Where "Restart this step" leads. Undefined if that is simply the moment at which the step opened. */
export function restartMark(lesson: Steps, run: Run | undefined, index: number): string | undefined {
  if (lesson.steps[index]?.type !== "check") return undefined
  const hasSetup = (mark: string): boolean =>
    run?.marks.some(({ name, setUpAt }) => name === mark && setUpAt !== undefined) ?? false
  return faultMark(lesson, run, index) ?? ownMarks(lesson, index).findLast(hasSetup)
}

/** Where "Rewind and retry" leads after a task has failed. */
export const retryMark = (lesson: Steps, run: Run | undefined, index: number): string | undefined =>
  faultMark(lesson, run, index) ?? lesson.steps.slice(0, index).findLast((step) => step.type === "mark")?.id

/** Whether the feedback on a failed attempt offers "Restart this step". In a checklist, that would undo too much. */
export const offersRestart = (step: Step | undefined): boolean => step?.type === "check" && !isRequirement(step)
