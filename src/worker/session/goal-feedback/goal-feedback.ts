// When a learner is told why a goal is not met, and how much, is decided only here.
import { seconds } from "../../../core/base/time.ts"
import type { Input } from "../../../core/sim/recording.ts"
import type { GoalView } from "../../../world/scenarios/view.ts"
import { runnerStateIn } from "../../history/scenario-runs.ts"
import type { GoalDiagnosis, GoalQuestion, GoalReport, ScenarioRunView } from "../../protocol/scenario.ts"
import type { SessionState } from "../session-state.ts"
import { latestAttempt } from "./attempts.ts"
import { diagnoseGoal, findingIn } from "./diagnose-goal.ts"
import { forecast, type Forecast } from "./forecast.ts"

/** A learner who enters several commands in a row is not interrupted, and costs no forecast. */
const settlingMin = seconds(3)
/** An attempt that will not succeed is explained after this time, even if its symptoms are still changing. */
const settlingMax = seconds(20)

const silence: GoalReport = { stage: "unattempted", text: "", causes: [] }
const settling: GoalReport = { ...silence, stage: "settling" }

/** Answers the page's questions about unmet goals. It does no work between them. */
export class GoalFeedback {
  readonly #state: SessionState
  /** By the attempt, and the goal's name. */
  readonly #forecasts = new WeakMap<Input, Map<string, Forecast | undefined>>()

  constructor(state: SessionState) {
    this.#state = state
  }

  async report(question: GoalQuestion): Promise<GoalReport> {
    const { observed, history, exam } = this.#state
    const run = observed.scenarioRuns.view
    const goal = run?.goals.find(({ name }) => name === question.goal)
    if (!run || (goal?.state !== "open" && goal?.state !== "failed")) return silence
    if (exam && (run.endedAt === undefined || !exam.allowed.includes(run.taskList ? "solutions" : "why")))
      return silence
    const symptom = (): GoalReport => ({ ...silence, text: findingIn(history.local.kernel, goal.name)?.symptom ?? "" })
    // An incident asks for its cause even after it has ended.
    if (run.asksCause) return symptom()
    const isOver =
      goal.state === "failed" && (run.isOfLesson || run.taskList !== undefined || run.endedAt !== undefined)
    if (isOver) return { stage: "settled", ...this.#diagnose(run, goal) }
    const start = taskStart(run, goal, question)
    const attempt = latestAttempt(
      history.receivedInputs.filter(({ at }) => at >= start),
      question.given ?? [],
    )
    if (!attempt) return goal.why === "" ? symptom() : silence
    const hasSettled = goal.state === "failed" || (await this.#hasSettled(attempt, goal))
    return hasSettled ? { stage: "settled", ...this.#diagnose(run, goal) } : settling
  }

  #diagnose({ hides, taskList }: ScenarioRunView, { name }: GoalView): GoalDiagnosis {
    const { history, knowledge } = this.#state
    if (taskList) return diagnoseGoal(history.local.kernel, name)
    return diagnoseGoal(history.local.kernel, name, hides && knowledge.level === "Everything" ? "API" : knowledge.level)
  }

  /** Whether waiting would neither meet the goal nor change what is wrong. */
  async #hasSettled(attempt: Input, { name, holdsSince }: GoalView): Promise<boolean> {
    const { now, local } = this.#state.history
    const testedAt = runnerStateIn(local.kernel)?.runState?.tests.get(name)?.at ?? Infinity
    if (now < attempt.at + settlingMin || holdsSince !== undefined || testedAt < attempt.at) return false
    const outcome = await this.#forecast(attempt, name)
    if (outcome && "progressesAt" in outcome) return now > outcome.progressesAt
    if (now >= attempt.at + settlingMax) return true
    return (
      outcome !== undefined &&
      gistOf(outcome.diagnosis) === gistOf(diagnoseGoal(this.#state.history.local.kernel, name))
    )
  }

  async #forecast(attempt: Input, goal: string): Promise<Forecast | undefined> {
    const { history, soon } = this.#state
    const known = this.#forecasts.get(attempt) ?? new Map<string, Forecast | undefined>()
    this.#forecasts.set(attempt, known)
    if (!known.has(goal)) known.set(goal, await forecast(history.local.kernel, goal, soon))
    return known.get(goal)
  }
}

/** A lesson's goal can be open long before its task is shown. */
function taskStart(run: ScenarioRunView, { openedAt = run.begunAt }: GoalView, { after = [] }: GoalQuestion): number {
  const earlier = run.goals.filter(({ name }) => after.includes(name)).map(({ decidedAt = 0 }) => decidedAt)
  return Math.max(openedAt, run.openedAt ?? 0, ...earlier, ...run.marks.map(({ at }) => at))
}

/** What stays the same about a lasting problem, while counts grow and a Pod's status alternates. */
const gistOf = ({ text, causes }: GoalDiagnosis): string => causes[0]?.say ?? text.replaceAll(/\d+/g, "")
