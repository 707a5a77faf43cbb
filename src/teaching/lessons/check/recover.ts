// How the literal learner gets out of a mistake, using only what the feedback and the page offer.
import { minutes } from "../../../core/base/time.ts"
import { linkedMarks, offersRestart, retryMark } from "../rewind.ts"
import type { Action } from "./actions.ts"
import type { Learner } from "./learner.ts"
import { perform } from "./perform.ts"
import { solveTask, type Approach, type Outcome } from "./solve-task.ts"

const restartAdvice = /\brestart (this|the) step\b/i
const rewindAdvice = /\brewind\b/i
/** How long a learner waits for a task to pass, with a button to restart it in front of them. */
const attemptTimeout = minutes(2)

export interface Recovery extends Outcome {
  /** The way back that the learner took, in words for the author. */
  readonly wayBack?: string
}

/** Solves the open task after a mistake. `repair` is what its feedback tells the learner to do. */
export function recover(learner: Learner, repair: readonly Action[], approach: Approach): Recovery {
  const { step } = learner
  // The page can always undo an attack.
  if (step?.type === "attack") learner.rewind(step.id)
  for (const action of repair) perform(learner, action)
  // The repair alone has solved the task, and the learner has read on.
  if (learner.step !== step) return { passed: true, problems: [] }
  if (repair.length > 0 || step?.type === "attack") return solveTask(learner, approach)
  const direct =
    isAdvisedToGoBack(learner) || hasFailed(learner)
      ? { passed: false, problems: [] }
      : solveTask(learner, approach, offersRestart(step) ? attemptTimeout : undefined)
  const wayBack = direct.passed ? undefined : goBack(learner)
  return wayBack === undefined ? direct : { ...solveTask(learner, approach), wayBack }
}

const hasFailed = ({ goals }: Learner): boolean => goals.some(({ state }) => state === "failed")

const isAdvisedToGoBack = ({ status }: Learner): boolean => restartAdvice.test(status) || rewindAdvice.test(status)

function goBack(learner: Learner): string | undefined {
  const { lesson, position = -1, status, stage, step } = learner
  const mark = hasFailed(learner) ? retryMark(lesson, stage.scenarioRun, position) : linkedMarks(lesson, position)[0]
  if (!restartAdvice.test(status) && mark !== undefined && learner.rewind(mark)) return `a rewind to #${mark}`
  // The step's menu can always restart it, but a learner looks there only when told to.
  if (!offersRestart(step) && !isAdvisedToGoBack(learner)) return undefined
  learner.restartStep()
  return "a restart of the step"
}
