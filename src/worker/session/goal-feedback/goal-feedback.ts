// When a learner is told why a goal is not met is decided only here.
import { never, seconds, type Micros } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { isCause } from "../../../teaching/diagnosis/cause.ts"
import { givenValues, proseOf } from "../../../teaching/lessons/task-text.ts"
import { differentKeys } from "../../../teaching/why/review/references.ts"
import type { Finding } from "../../../world/scenarios/findings/contract.ts"
import { runnerStateIn } from "../../../world/scenarios/run-state.ts"
import type { GoalView } from "../../../world/scenarios/view.ts"
import { isUnscored } from "../../knowledge/policy.ts"
import type { GoalQuestion, GoalReport, ScenarioRunView } from "../../protocol/scenario.ts"
import { viewTestHistory } from "../../views/history/history-facts.on-demand.ts"
import type { SessionState } from "../session-state.ts"
import { actionsOf, isAnswer, isChange, latestAttempt, unobservedActions, type Action } from "./attempts.ts"
import {
  adviceIn,
  describeFinding,
  describeGoal,
  diagnoseGoal,
  findingIn,
  noFinding,
  withheld,
  type Diagnosis,
} from "./diagnose-goal.ts"
import type { Retest } from "./forecast.ts"
import { replayPassedTest } from "./passed-trial.ts"
import { compareWithLesson, failedVariant, pathOfCheck, reportOnCheck, withReview } from "./review-attempt.on-demand.ts"
import { isScripted } from "./scripted-faults.ts"
import { Settling } from "./settling.ts"
import { ShownTrials } from "./shown-trials.ts"
import { endOfSteps, taskStart } from "./task-start.ts"
import { failedTestCopy } from "./test-copies.ts"

/** "Why?" describes the present, which says little about a goal that failed longer ago than this. */
const causeAgeMax = seconds(30)

const silence: GoalReport = { stage: "unattempted", text: "", causes: [] }
const checking: GoalReport = { ...silence, stage: "checking" }

/** Answers the page's questions about unmet goals. It does no work between them. */
export class GoalFeedback {
  readonly #state: SessionState
  readonly #settling: Settling
  readonly #trials = new ShownTrials()

  constructor(state: SessionState) {
    this.#state = state
    this.#settling = new Settling(state)
  }

  async report(question: GoalQuestion): Promise<GoalReport> {
    const { observed, history, policy } = this.#state
    const run = observed.scenarioRuns.view
    if (!run) return silence
    const actions = await this.#actionsSince(question.wantsTrial ? run.begunAt : taskStart(run, question), run)
    const found: GoalReport & Diagnosis = question.wantsTrial
      ? await this.#passedTrial(question)
      : await this.#report(run, question, actions)
    const { leads: _leads, observed: _observed, ...shown } = found
    // Until an attempt, the page would not ask again by itself.
    const isPending = actions.some(({ input }) =>
      found.stage === "unattempted" ? this.#settling.isPending(input) : this.#settling.isFresh(input),
    )
    const report = isPending ? { ...shown, isPending } : shown
    if (!report.trial) return report
    const { goal, wantsTrial: hasPassed = false } = question
    const trial = { goal, history: report.trial, hasPassed, showsCauses: policy.can.seeCauses }
    const earlierTrial = this.#trials.add(trial, history.receivedInputs, actions)
    return { ...report, ...(earlierTrial && { earlierTrial }) }
  }

  async #actionsSince(start: Micros, run: ScenarioRunView): Promise<readonly Action[]> {
    const { observed, history, exam } = this.#state
    const { kernel } = history.local
    const inputs = history.receivedInputs.filter(({ at }) => at >= start)
    // After a reload, the log would replay all of an exam or an incident.
    const isWatched = !kernel.setup.owns && !exam && !run.isIncident
    return isWatched ? actionsOf(kernel, observed.writeLog, inputs) : unobservedActions(kernel, inputs)
  }

  async #report(run: ScenarioRunView, question: GoalQuestion, actions: readonly Action[]): Promise<GoalReport> {
    const { history, exam, policy } = this.#state
    const goal = run.goals.find(({ name }) => name === question.goal)
    if (goal?.state !== "open" && goal?.state !== "failed") return silence
    if (exam && (run.endedAt === undefined || !(run.taskList ? policy.can.seeSolutions : policy.can.askAboutGoals)))
      return silence
    if (goal.awaitsMitigation) return silence
    // Even the symptom of a failed check of the fix can name the object that is at fault.
    if (goal.stage === "Fix" && !(policy.can.seeFindings && policy.can.readObjects)) return silence
    const symptom = (): GoalReport => ({ ...silence, text: findingIn(history.local.kernel, goal.name)?.symptom ?? "" })
    // An incident asks for its cause even after it has ended.
    if (run.isIncident || (goal.stage && !policy.can.readObjects)) return symptom()
    if (!policy.can.seeFindings) return goal.why === "" ? symptom() : silence
    const isOver = goal.state === "failed" && (run.isOfLesson || run.endedAt !== undefined)
    const hasAnswered = actions.some(isAnswer)
    if (question.wantsPath)
      return hasAnswered ? this.#path(goal, latestAttempt(actions, question.given ?? [])) : silence
    const latestTrial = (): Pick<GoalReport, "trial"> => this.#trialIn(failedTestCopy(history.local.kernel, goal.name))
    if (run.taskList && goal.state === "failed" && (isOver || hasAnswered))
      return { stage: "settled", ...(await reportOnCheck(this.#state, run, question, actions)), ...latestTrial() }
    const settled = (retest?: Retest): GoalReport => ({
      stage: "settled",
      ...this.#diagnose(run, goal, question, actions, retest && (retest.result.finding ?? noFinding)),
      ...(retest ? { why: retest.result.feedback, ...this.#trialIn(retest.tested) } : latestTrial()),
    })
    // A task's time limit can pass before the learner gets to it. An attack, which has no `given`, is itself the attempt.
    if (isOver) return question.given && !hasAnswered ? silence : this.#compared(settled, question, actions)
    if (goal.state === "failed") return hasAnswered ? settled() : symptom()
    const attempt = latestAttempt(actions, question.given ?? [])
    const change = actions.findLast(isChange)?.input
    // A file that is saved after an attempt changes what there is to say about it.
    const latest = attempt ? actions.findLast((action) => isChange(action) || action.extent === "draft") : undefined
    // Judging it takes a while, and the page must not go on showing the earlier message.
    const isSuperseded = question.shownAttempt !== undefined && question.shownAttempt !== latest?.input.number
    if (isSuperseded || (change && this.#settling.isFresh(change))) return checking
    if (latest?.extent === "draft" && this.#settling.isUnread(latest.input)) return checking
    if (!attempt && change && (await this.#settling.isTakingEffect(change, goal.name))) return this.#waiting(goal.name)
    // Where nothing is at stake, the finding is no secret.
    if (!attempt && !run.isOfLesson && isUnscored(run))
      return { ...silence, text: describeGoal(history.local.kernel, goal.name).text }
    if (!attempt) return this.#beforeAttempt(goal.why === "" ? symptom() : silence, question, actions)
    const { stage, retest } = await this.#settling.progressOf(attempt.input, goal)
    if (stage !== "settled") return stage === "settling" ? this.#waiting(goal.name) : checking
    // The author's message must be as old as the rest.
    const whyNow = (): string => runnerStateIn(history.local.kernel)?.runState?.goals.get(goal.name)?.why ?? goal.why
    const report = (): GoalReport => ({
      ...(question.task && { why: whyNow() }),
      ...settled(retest),
      attempt: latest?.input.number,
    })
    return this.#compared(report, question, actions)
  }

  /** A task can be done by reading alone, so a lesson's Check looks at any command. */
  async #beforeAttempt(report: GoalReport, question: GoalQuestion, actions: readonly Action[]): Promise<GoalReport> {
    const { kernel } = this.#state.history.local
    const last = actions.findLast(({ input }) => input.body.type.startsWith("terminal/"))
    if (!question.task || !question.wantsComparison) return report
    if (last && this.#settling.isFresh(last.input)) return checking
    const causes = last ? failedVariant(kernel, question.task, last) : []
    const adviceClaims = adviceIn(kernel, question.goal)?.claims ?? []
    return this.#compared(() => ({ ...report, causes, adviceClaims }), question, actions)
  }

  /** The comparison can take seconds, so the rest of the report is made after it. */
  async #compared(
    makeReport: () => GoalReport,
    { task, goal }: GoalQuestion,
    actions: readonly Action[],
  ): Promise<GoalReport> {
    if (!task) return makeReport()
    const { comparison, ...rest } = await compareWithLesson(this.#state, task, goal, actions)
    const report = makeReport()
    // Of two keys that must match, it would blame the one that differs from the solution's, although that is valid.
    const isMismatch = report.causes.some((cause) => isCause(cause, differentKeys))
    const shown = withheld(report, `${proseOf(task)} ${givenValues(task)}`)
    return { ...shown, ...rest, ...(comparison && !isMismatch && { comparison }) }
  }

  async #path(goal: GoalView, attempt: Action | undefined): Promise<GoalReport> {
    const { history, policy, soon } = this.#state
    if (!policy.can.seeGates || history.now - (goal.decidedAt ?? never) > causeAgeMax) return silence
    const { retest } = attempt && goal.state === "open" ? await this.#settling.progressOf(attempt.input, goal) : {}
    const { kernel } = history.local
    const { leads = [], isOfTest } = retest?.result.finding
      ? describeFinding(retest.result.finding)
      : describeGoal(kernel, goal.name)
    const tested = retest?.tested ?? (isOfTest ? failedTestCopy(kernel, goal.name) : undefined)
    const shown = leads.filter(({ type }) => type !== "request" || policy.can.seeRequestPaths)
    const path = await pathOfCheck({ leads: shown, kernel, tested, sight: policy.can }, soon)
    return { ...silence, stage: "settled", ...(path && { path }) }
  }

  /** A finished task of a lesson has nothing left to give away. */
  async #passedTrial({ goal }: GoalQuestion): Promise<GoalReport> {
    const { observed, policy } = this.#state
    if (!observed.scenarioRuns.view?.isOfLesson || !policy.can.seeInternals) return silence
    const copy = await replayPassedTest(this.#state, goal)
    const trial = copy && viewTestHistory(copy, !policy.can.seeCauses)
    return { ...silence, stage: "settled", ...(trial && { trial }) }
  }

  /** A history shows the machines' real state, and so the effects of hidden faults. */
  #trialIn(tested: Kernel | undefined): Pick<GoalReport, "trial"> {
    const { policy, exam } = this.#state
    const trial = tested && policy.can.seeFaults && !exam && viewTestHistory(tested, !policy.can.seeCauses)
    return trial ? { trial } : {}
  }

  #waiting(goal: string): GoalReport {
    return { ...silence, stage: "settling", text: findingIn(this.#state.history.local.kernel, goal)?.delay ?? "" }
  }

  /** `retested` is the finding of a test in a forecast, which is newer than the goal's own. */
  #diagnose(
    run: ScenarioRunView,
    { name, decidedAt = never }: GoalView,
    question: GoalQuestion,
    actions: readonly Action[],
    retested?: Finding,
  ): Diagnosis {
    const { history, policy } = this.#state
    const { kernel } = history.local
    const ofRetest = retested && { ...describeFinding(retested), isOfTest: true as const }
    if (history.now - decidedAt > causeAgeMax || policy.level === "Commands")
      return ofRetest ?? describeGoal(kernel, name)
    const { seeInternals, seeFaults } = policy.can
    const found = ofRetest ?? diagnoseGoal(kernel, name, policy.can)
    const shown = run.isOfLesson ? run.steps : []
    const diagnosis = { ...found, causes: found.causes.filter((cause) => !isScripted(cause, shown)) }
    const attempt = { kernel, actions, run, question }
    if (seeFaults) return withReview(diagnosis, attempt)
    // The review cannot tell the learner's changes from those of a hidden step.
    return run.isOfLesson && seeInternals
      ? withReview(diagnosis, { ...attempt, notBefore: endOfSteps(kernel) })
      : diagnosis
  }
}
