import type { Sitting } from "../../core/sim/recording.ts"
import type { Micros } from "../../core/base/time.ts"
import type { ExpressionResult } from "../../world/scenarios/evaluate-expression.ts"
import type { ScenarioInput } from "../../world/scenarios/inputs.ts"
import { valueMax } from "../../teaching/lessons/progress.ts"
import type { Panel, PanelContent } from "../../teaching/lessons/panels/contract.ts"

export type { ExpressionResult } from "../../world/scenarios/evaluate-expression.ts"
export type { DiagnosisView } from "../../world/scenarios/diagnosis-view.ts"
export type { ScenarioInput } from "../../world/scenarios/inputs.ts"
export type { TaskListView, TaskReview, TaskView } from "../../world/scenarios/task-view.ts"
export type { ScenarioRunView } from "../../world/scenarios/view.ts"

/** Requests about running scenarios and lessons. */
export type ScenarioRequest =
  /** Sends an input to the scenario runner. The input becomes part of the cluster's recording. */
  | { readonly type: "play"; readonly input: ScenarioInput; readonly attempt?: ExamAttempt | undefined }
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
