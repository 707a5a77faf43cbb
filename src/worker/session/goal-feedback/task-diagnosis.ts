// The diagnosis of a task's check, for the page and for the command line.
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
  return withReview({ ...diagnosis, ...comparison }, attempt, comparison?.differences)
}
