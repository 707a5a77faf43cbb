// The rules of a `run` step: what it shows begins when the learner starts it, and is explained only if it happened.
import type { Micros } from "../../core/base/time.ts"
import type { ExpressionResult } from "../../world/scenarios/evaluate-expression.ts"
import type { StepView } from "../../world/scenarios/view.ts"
import type { Lesson } from "./contract.ts"
import { expressionsOf } from "./expressions.ts"
import { waits } from "./lesson-state.ts"

/**
 * The marks that are set only when the learner starts the run at `index`, because the scenario's events wait for them.
 * They are those of its own text, unless a value in that text needs them.
 */
export function startMarks({ steps }: Pick<Lesson, "steps">, index: number | undefined): readonly string[] {
  if (index === undefined || steps[index]?.type !== "run") return []
  const first = steps.slice(0, index).findLastIndex((step) => waits(step) || step.type === "explain") + 1
  const own = steps.slice(first, index + 1)
  const values = own.flatMap((step) => expressionsOf(step, { steps }))
  return own.flatMap((step) =>
    step.type === "mark" && !values.some((each) => each.includes(step.id)) ? [step.id] : [],
  )
}

/** Whether a run that began at `from` showed its event: its `expect` holds, and each of its faults could start. */
export function hasHappened(
  expected: ExpressionResult | undefined,
  timeline: readonly Pick<StepView, "at" | "line" | "problem">[],
  from: Micros,
): boolean {
  // A command may be meant to fail.
  const hasFailedFault = timeline.some(({ at, line, problem }) => at >= from && line === "" && problem !== "")
  return expected !== undefined && "value" in expected && expected.value === true && !hasFailedFault
}
