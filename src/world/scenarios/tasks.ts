// Grades the tasks of a timed scenario. No check is evaluated before that, so a long exam costs no more than its cluster.
import { never, plus, seconds, type Micros } from "../../core/base/time.ts"
import { withFinding } from "./findings/goal-finding.ts"
import { evaluateGoal, evidenceOfGoal } from "./goal-condition.ts"
import { isDecided, finalizeGoal, initialGoalState } from "./goals.ts"
import { withPreserve, withRemarks } from "./preserve/check.ts"
import { endRun, holds, isPending, textOf, type RunContext } from "./run-context.ts"
import type { RunState } from "./run-state.ts"
import type { TaskList } from "./script/tasks.ts"
import { withFinalTest } from "./tests/request-test.ts"

/** After an early submission, the last commands get this long to take effect. */
const settlingTime = seconds(30)
/** Longer than a probe's timeout, so that every file, log and probe has a result before a check is decided. */
const samplingTime = seconds(3)
/** A check that still waits for a result after this long fails. */
const samplingMax = seconds(15)

/** When the time is up, which is `never` in an untimed run. */
export const deadlineOf = (
  { begunAt, startedAt = begunAt, openedAt = startedAt }: RunState,
  { timeLimit }: TaskList,
): Micros => (timeLimit === never ? never : plus(openedAt, timeLimit))

/** When grading begins. */
export function gradingTime(runState: RunState, list: TaskList): Micros {
  const { submittedAt = Infinity } = runState
  return Math.min(deadlineOf(runState, list), submittedAt + settlingTime) as Micros
}

/** Begins the grading. In practice, it forgets the results of the previous submission. */
export function submitTasks({ runState, scenario: { taskList, goals }, context }: RunContext): void {
  if (!taskList || runState.phase !== "playing" || runState.submittedAt !== undefined) return
  runState.submittedAt = context.now
  if (!taskList.isPractice) return
  for (const { name } of goals) {
    runState.goals.delete(name)
    runState.tests.delete(name)
  }
}

/** Decides the checks that can be decided now, and ends the run once all are. */
export function gradeTasks(ctx: RunContext, list: TaskList): void {
  const { runState, scenario, context } = ctx
  const elapsed = context.now - gradingTime(runState, list)
  if (elapsed < 0) return
  const stateOf = (name: string) => runState.goals.get(name) ?? initialGoalState
  for (const goal of scenario.goals.filter(({ name }) => !isDecided(stateOf(name)))) {
    const answer = evaluateGoal(ctx, goal)
    // This also starts to read the files that the messages depend on.
    const mistake = goal.unless.find(({ when }) => holds(ctx, when) === true)
    if (elapsed < (isPending(answer) ? samplingMax : samplingTime)) continue
    const judged = finalizeGoal(goal, initialGoalState, answer.holds, context.now)
    const tested = withFinalTest(ctx, goal, judged)
    if (!tested) continue
    // A check that fails by itself says why. What it violates is often only a consequence of that.
    const why = mistake ? textOf(ctx, mistake.say) : tested.why
    const final =
      tested.state === "passed" ? withPreserve(ctx, goal, tested) : withRemarks(ctx, goal, { ...tested, why })
    const evidence = final.evidence || evidenceOfGoal(ctx, goal)
    runState.goals.set(goal.name, Object.freeze({ ...withFinding(ctx, goal, final), evidence }))
  }
  if (!scenario.goals.every(({ name }) => isDecided(stateOf(name)))) return
  const failed = scenario.goals.filter(({ name }) => stateOf(name).state === "failed")
  const [lost, total] = [pointsOf(failed), pointsOf(scenario.goals)]
  const isPassed = 100 * (total - lost) >= list.passPercent * total
  const mayRetry = list.isPractice && context.now < deadlineOf(runState, list)
  if (!isPassed && mayRetry) delete runState.submittedAt
  else endRun(ctx, isPassed ? "passed" : "failed", isPassed ? "" : (failed[0]?.name ?? ""))
}

const pointsOf = (goals: RunContext["scenario"]["goals"]): number => goals.reduce((sum, { points }) => sum + points, 0)
