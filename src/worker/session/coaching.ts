// How much the coach may say is decided only here.
import type { Advice, CoachQuestion } from "../../teaching/coach/contract.ts"
import type { Future } from "../../teaching/coach/situation.ts"
import { etcdRevision } from "../../world/cluster/observe.ts"
import type { Knowledge } from "../protocol/knowledge.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"
import type { ObservedHistory } from "./observed-history.ts"
import { advise, commandSituation, enteredIn, objectFacts } from "../../teaching/coach/coach.on-demand.ts"

interface SessionState {
  readonly observed: ObservedHistory
  readonly isExam: boolean
  readonly knowledge: Knowledge
  readonly isPaused: boolean
}

/** Whether the learner is being assessed: in an exam, a set of timed tasks or an incident. */
export const isAssessed = (isExam: boolean, run: ScenarioRunView | undefined): boolean =>
  isExam || run?.taskList?.isPractice === false || run?.asksCause === true || run?.incident !== undefined

/** Asks the coach. In a drill, and below the highest level of knowledge, it is not shown the cluster. */
export function coach(
  question: CoachQuestion,
  { observed, isExam, knowledge, isPaused }: SessionState,
): Advice | undefined {
  const { history, scenarioRuns } = observed
  const { kernel } = history.local
  const run = scenarioRuns.view
  if (isAssessed(isExam, run)) return undefined
  const seesCluster = knowledge === "Everything" && (!run || run.isOfLesson) && etcdRevision(kernel) > 0
  const situation = commandSituation(kernel, question, history.receivedInputs, seesCluster)
  if (!seesCluster) return advise(situation, undefined)
  const goal = run?.goals.find(({ name }) => name === question.lesson?.goal?.id)
  const isUnmet = goal !== undefined && goal.state !== "passed" && goal.holdsSince === undefined
  return advise(situation, {
    ...objectFacts(kernel, situation.machine),
    isPaused,
    future: futureOf(observed),
    feedback: isUnmet ? goal.why : undefined,
  })
}

/** What comes after the time shown or, on a branch that began with a rewind, after that point in its parent. */
function futureOf(observed: ObservedHistory): Future | undefined {
  const { branch, branches, isInPast, now } = observed.history
  const left = isInPast ? branch : branches.find(({ id }) => id === branch.parent)
  if (!left) return undefined
  const from = isInPast ? now : branch.forkedAt
  const lines = observed.eventLogOf(left).lines.filter(({ at }) => at > from)
  return {
    branch: left.id,
    end: left.end,
    isOwnBranch: isInPast,
    commands: enteredIn(left.inputs.filter(({ at }) => at > from)),
    subjects: new Set(lines.map(({ subject }) => subject)),
  }
}
