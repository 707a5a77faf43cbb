// Grades the tasks of a timed scenario. No check is evaluated before that, so a long exam costs no more than its cluster.
import { never, plus, seconds, type Micros } from "../../core/base/time.ts"
import { watchVariables } from "./code-variables/watch.ts"
import { withFinding } from "./findings/goal-finding.ts"
import { evaluateGoal, evidenceOfGoal } from "./goal-condition.ts"
import { isDecided, finalizeGoal, initialGoalState, type GoalState } from "./goals.ts"
import { withPreserve, withRemarks } from "./preserve/check.ts"
import { endRun, holds, isPending, textOf, type RunContext } from "./run-context.ts"
import type { RunState } from "./run-state.ts"
import type { Goal } from "./script/goal.ts"
import type { Task, TaskList } from "./script/tasks.ts"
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
  watchVariables(ctx, true)
  const stateOf = (name: string) => runState.goals.get(name) ?? initialGoalState
  for (const task of list.tasks) gradeTask(ctx, task, elapsed)
  if (!scenario.goals.every(({ name }) => isDecided(stateOf(name)))) return
  const failed = scenario.goals.filter(({ name }) => stateOf(name).state === "failed")
  const [lost, total] = [pointsOf(failed), pointsOf(scenario.goals)]
  const isPassed = 100 * (total - lost) >= list.passPercent * total
  const mayRetry = list.isPractice && context.now < deadlineOf(runState, list)
  if (!isPassed && mayRetry) delete runState.submittedAt
  else endRun(ctx, isPassed ? "passed" : "failed", isPassed ? "" : (failed[0]?.name ?? ""))
}

/** A check that a violation would fail waits for the task's other checks, because one of them may answer for it. */
function gradeTask(ctx: RunContext, { checks }: Task, elapsed: number): void {
  const { goals } = ctx.runState
  const judged = checks.map(({ goal }) => {
    const state = goals.get(goal.name) ?? initialGoalState
    return { goal, isNew: !isDecided(state), own: isDecided(state) ? state : ownVerdict(ctx, goal, elapsed) }
  })
  const failed = judged.flatMap(({ goal, own }) => (own?.state === "failed" ? [goal] : []))
  const isComplete = judged.every(({ own }) => own !== undefined)
  for (const { goal, isNew, own } of judged) {
    if (!own || !isNew) continue
    // A check that fails by itself says why. What it violates is often only a consequence of that.
    const final = own.state === "passed" ? withPreserve(ctx, goal, own, failed) : withRemarks(ctx, goal, own)
    if (final.state !== own.state && !isComplete) continue
    const evidence = final.evidence || evidenceOfGoal(ctx, goal)
    goals.set(goal.name, Object.freeze({ ...withFinding(ctx, goal, final), evidence }))
  }
}

/** The state of a check by its condition and its test. Undefined until both have a result. */
function ownVerdict(ctx: RunContext, goal: Goal, elapsed: number): GoalState | undefined {
  const answer = evaluateGoal(ctx, goal)
  // This also starts to read the files that the messages depend on.
  const mistake = goal.unless.find(({ when }) => holds(ctx, when) === true)
  if (elapsed < (isPending(answer) ? samplingMax : samplingTime)) return undefined
  const tested = withFinalTest(ctx, goal, finalizeGoal(goal, initialGoalState, answer.holds, ctx.context.now))
  return tested?.state === "failed" && mistake ? { ...tested, why: textOf(ctx, mistake.say) } : tested
}

const pointsOf = (goals: RunContext["scenario"]["goals"]): number => goals.reduce((sum, { points }) => sum + points, 0)
