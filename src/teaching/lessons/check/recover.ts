// How the literal learner gets out of a mistake, using only what the feedback and the page offer.
import { groupAt } from "../lesson-state.ts"
import { linkedMarks, retryMark } from "../rewind.ts"
import type { Learner } from "./learner.ts"
import { runSteps, solveTask, type Approach, type Outcome } from "./solve-task.ts"

const restartAdvice = /\brestart (this|the) step\b/i
const rewindAdvice = /\brewind\b/i

export interface Recovery extends Outcome {
  /** The way back that the learner took, in words for the author. */
  readonly wayBack?: string
}

/** Solves the open task after a mistake. */
export function recover(learner: Learner, approach: Approach): Recovery {
  if (learner.step?.type === "attack") return retryAttack(learner, learner.step.id, approach)
  const isAdvised = restartAdvice.test(learner.status) || rewindAdvice.test(learner.status)
  const direct = isAdvised || hasFailed(learner) ? { passed: false, problems: [] } : solveTask(learner, approach)
  const wayBack = direct.passed ? undefined : goBack(learner)
  return wayBack === undefined ? direct : { ...solveTask(learner, approach), wayBack }
}

const hasFailed = ({ goals }: Learner): boolean => goals.some(({ state }) => state === "failed")

/** The step's menu always has "Restart this step", but a learner looks there only when told to go back. */
function goBack(learner: Learner): string | undefined {
  const { lesson, position = -1, status, stage } = learner
  const mark = hasFailed(learner) ? retryMark(lesson, stage.scenarioRun, position) : linkedMarks(lesson, position)[0]
  if (!restartAdvice.test(status) && mark !== undefined && learner.rewind(mark)) return `a rewind to #${mark}`
  if (!restartAdvice.test(status) && !rewindAdvice.test(status)) return undefined
  learner.restartStep()
  return "a restart of the step"
}

/** The page can always undo an attack. What it has found is a flaw in the work on the checklist before it. */
function retryAttack(learner: Learner, id: string, approach: Approach): Recovery {
  const { lesson, position } = learner
  learner.rewind(id)
  const checklist = lesson.steps.slice(0, position).findLastIndex(({ type }) => type === "check")
  runSteps(learner, groupAt(lesson, checklist), approach.coach)
  return { ...solveTask(learner, approach), wayBack: "undoing the attack" }
}
