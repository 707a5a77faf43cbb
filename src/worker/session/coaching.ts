import type { Advice, CoachQuestion } from "../../teaching/coach/contract.ts"
import type { Future } from "../../teaching/coach/situation.ts"
import { etcdRevision } from "../../world/cluster/observe.ts"
import type { RunPolicy } from "../protocol/policy.ts"
import type { ObservedHistory } from "./observed-history.ts"
import { advise, commandSituation, enteredIn, objectFacts } from "../../teaching/coach/coach.on-demand.ts"

interface SessionState {
  readonly observed: ObservedHistory
  readonly can: Pick<RunPolicy["can"], "getAdvice" | "getAdviceOnCluster">
  readonly isPaused: boolean
}

/** Asks the coach. In a drill, and below the highest level of knowledge, it is not shown the cluster. */
export function coach(question: CoachQuestion, { observed, can, isPaused }: SessionState): Advice | undefined {
  const { history, scenarioRuns } = observed
  const { kernel } = history.local
  const run = scenarioRuns.view
  if (!can.getAdvice) return undefined
  const seesCluster = can.getAdviceOnCluster && etcdRevision(kernel) > 0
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
