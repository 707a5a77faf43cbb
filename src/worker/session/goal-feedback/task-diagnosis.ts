// The diagnosis of a task's check, for the page and for the command line.
import { textAt } from "../../../core/base/json-path.ts"
import type { Reason } from "../../../teaching/why/contract.ts"
import { fieldsOf } from "../../../teaching/why/review/review.ts"
import type { Comparison } from "../../../teaching/why/solution/describe.ts"
import type { GoalDiagnosis } from "../../protocol/scenario.ts"
import { diagnoseGoal, findingIn } from "./diagnose-goal.ts"
import { withReview, type Attempt } from "./review-attempt.ts"
import { taskOf, withheld } from "./task-checks.ts"

/** The review waits for a comparison that is `"pending"`, which can show that a remark is beside the point. */
export function diagnoseCheck(attempt: Attempt, comparison?: Comparison | "pending"): GoalDiagnosis {
  const { kernel, run, question } = attempt
  const finding = findingIn(kernel, question.goal) ?? { text: "" }
  const diagnosis = { ...diagnoseGoal(kernel, question.goal), ...withheld(finding, taskOf(run, question.goal)) }
  if (comparison === "pending") return diagnosis
  const reviewed = withReview({ ...diagnosis, ...comparison }, attempt, comparison?.differences)
  return isExplained(comparison?.differences ?? [], reviewed.causes) ? { ...reviewed, differences: [] } : reviewed
}

/** Whether a remark already says what a misplaced field does, which is more than that it is misplaced. */
function isExplained([first, ...others]: readonly Reason[], causes: readonly Reason[]): boolean {
  const field = /^`(\w+)`/.exec(textAt(first?.about, "other"))?.[1] ?? ""
  return others.length === 1 && causes.some((cause) => fieldsOf(cause).includes(field))
}
