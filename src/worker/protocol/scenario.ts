import type { Micros } from "../../core/base/time.ts"
import type { Sitting } from "../../core/sim/recording.ts"
import type { Reason } from "../../teaching/diagnosis/cause.ts"
import type { Panel, PanelContent } from "../../teaching/lessons/panels/contract.ts"
import { valueMax } from "../../teaching/lessons/progress.ts"
import type { LessonTask } from "../../teaching/lessons/task-text.ts"
import type { Path } from "../../teaching/path/contract.ts"
import type { Comparison } from "../../teaching/why/solution/comparison.ts"
import type { FigureHistory } from "../../world/history/figure-history.ts"
import type { ExpressionResult } from "../../world/scenarios/evaluate-expression.ts"
import type { Claim } from "../../world/scenarios/findings/claim.ts"
import type { ScenarioInput } from "../../world/scenarios/inputs.ts"

export { outageInterval, recoveryTime, stages, type OwnOutagesView } from "../../world/scenarios/incident/contract.ts"
export { pagingAlertsOf, reportOf } from "../../world/scenarios/incident/paging.ts"
export { levelHint, solutionHint } from "../../world/scenarios/inputs.ts"
export {
  hasPast,
  isExamScript,
  isLessonScript,
  summarizeScript,
  type WrittenGoal,
  type WrittenScript,
} from "../../world/scenarios/script/written.ts"
export type { ExpressionResult } from "../../world/scenarios/evaluate-expression.ts"
export type { DiagnosisView } from "../../world/scenarios/diagnosis-view.ts"
export type { AttemptStamp, ScenarioInput } from "../../world/scenarios/inputs.ts"
export type { TaskListView, TaskReview, TaskView } from "../../world/scenarios/task-view.ts"
export type { ScenarioRunView } from "../../world/scenarios/view.ts"

/** Requests about running scenarios and lessons. */
export type ScenarioRequest =
  /** Sends an input to the scenario runner. The input becomes part of the cluster's recording. */
  | { readonly type: "play"; readonly input: ScenarioInput; readonly attempt?: ExamAttempt | undefined }
  /** Shows what a run of an assignment withholds after its end. Not recorded. */
  | { readonly type: "debrief" }
  /** Withholds the debriefs of the attempts that started at these times, whatever their stamps say. Not recorded. */
  | { readonly type: "withhold"; readonly attempts: readonly number[] }
  /** Says that the run of an assignment cannot count, because the student has seen its answer. Not recorded. */
  | { readonly type: "practice" }
  /**
   * Runs until the expression `when` is true, for at most `within`, then pauses. If `speed` is undefined, it runs at
   * full speed. Answered by {@link Reached}, and not recorded.
   */
  | {
      readonly type: "until"
      readonly id: number
      readonly when: string
      readonly within: Micros
      readonly speed?: number
    }
  /** Evaluates expressions at the current time. Answered by {@link Evaluated}, and not recorded. */
  | { readonly type: "evaluate"; readonly id: number; readonly expressions: readonly string[] }
  /** Answered by {@link PanelsRead}, and not recorded. */
  | { readonly type: "panels"; readonly id: number; readonly panels: readonly Panel[] }
  /** Asks why a goal is not met. Answered by {@link Diagnosed}, and not recorded. */
  | ({ readonly type: "diagnose"; readonly id: number } & GoalQuestion)

export interface GoalQuestion {
  readonly goal: string
  /** The goals of a lesson's earlier tasks. What the learner did before they passed is no attempt at this one. */
  readonly after?: readonly string[]
  /** The commands and manifests in the lesson's text. Entering them unchanged is no attempt either. */
  readonly given?: readonly string[]
  /** Its code and its hints are the solution with which an attempt is compared. */
  readonly task?: LessonTask
  /** The `attempt` of the report that the page shows. If there is a later one, the answer is "checking", at once. */
  readonly shownAttempt?: number | undefined
  /** Asks only for the `trial` of a goal that has passed. */
  readonly wantsTrial?: true
  /** Asks only for the `path` on which the check's request, or its object, has stopped. */
  readonly wantsPath?: true
  /** Asks for the `comparison` too, which can take seconds. */
  readonly wantsComparison?: true
}

export interface GoalDiagnosis {
  /** What the check tried, found and expected. Backticks mark code. */
  readonly text: string
  /** The places and values that `text` names. */
  readonly claims?: readonly Claim[]
  /** The places that the author's advice is about. */
  readonly adviceClaims?: readonly Claim[]
  /** What "Why?" finds about the objects and requests involved. */
  readonly causes: readonly Reason[]
  /** Set if the author's advice is about a symptom, so that `causes` say more. */
  readonly isAdviceGeneral?: true
  /** Set if `text` names a value that is wrong. */
  readonly comparesValues?: true
  /** Set if `text` says what a test did in a copy of the cluster. */
  readonly isOfTest?: true
  /** What that test did there. It applies to the author's advice too, so it is shown even if `text` is not. */
  readonly trialText?: string
  /** Set if a question with `wantsPath` may get one. */
  readonly hasPath?: true
  /** `text` with the expected values that the task does not give. It is shown on request. */
  readonly answer?: string
  readonly comparison?: Comparison
}

/** As much of a diagnosis as the learner may see. Until an attempt has settled, that is at most the symptom. */
export interface GoalReport extends GoalDiagnosis {
  /** "checking": it is too early to say. "settling": waiting will help. */
  readonly stage: "unattempted" | "checking" | "settling" | "settled"
  /** The number of the input that it is about. */
  readonly attempt?: number | undefined
  /** Set while the learner's latest command may still change something. */
  readonly isPending?: true
  /** The author's message, if the goal's own is from before the attempt. */
  readonly why?: string
  /** In a lesson, an author's message that has one of these values is shown only on request. */
  readonly valuesToFind?: readonly string[]
  /** Set if a question with `wantsComparison` may get more. */
  readonly canCompare?: true
  /** What happened in the copy in which the goal's test ran. */
  readonly trial?: FigureHistory
  /** The failed trial of the learner's previous attempt. */
  readonly earlierTrial?: FigureHistory
  readonly path?: Path
}

export interface Diagnosed extends GoalReport {
  readonly type: "diagnosed"
  readonly id: number
}

export interface PanelsRead {
  readonly type: "panels"
  readonly id: number
  /** In the order of the request's panels. */
  readonly contents: readonly PanelContent[]
}

/**
 * An `until` request ended: its expression became true, it timed out, or the user paused. An invalid expression never
 * becomes true.
 */
export interface Reached {
  readonly type: "reached"
  readonly id: number
  readonly holds: boolean
  readonly error?: string
}

export interface Evaluated {
  readonly type: "evaluated"
  readonly id: number
  /** In the order of the request's expressions. */
  readonly values: readonly ExpressionResult[]
}

/** Which attempt at which scenario the start of an exam is. */
export type ExamAttempt = Pick<Sitting, "scenario" | "attempt">

/** The texts of the expressions that could be evaluated, as a lesson's progress stores them. */
export const knownValues = (expressions: readonly string[], { values }: Evaluated): Readonly<Record<string, string>> =>
  Object.fromEntries(
    expressions.flatMap((expression, i) => {
      const value = values[i]
      return value && "text" in value ? [[expression, value.text.slice(0, valueMax)]] : []
    }),
  )

export { isBusy, isFailedSetup, type LabRun } from "../../world/scenarios/lab/runs.ts"

export type ScenarioStart = Extract<ScenarioInput, { readonly type: "play/start" }>
