import { attemptStartIn } from "../../../worker/grading/sheets/runs.ts"
import { examActivity } from "../../cluster/saving/activity.ts"
import type { SavedCluster } from "../../cluster/saving/cluster-store.ts"
import { runOf, type Destination, type Scenario } from "../../navigation/destination.ts"
import { nextExamAttempt } from "../scenario/attempts/exam-count.ts"
import { planRun } from "../scenario/attempts/plan-run.ts"

/** The start of an exam. `ended` is the cluster of the unfinished attempt that the student has chosen to give up. */
export async function newAttempt(
  scenario: Scenario,
  student: string,
  isUntimed: boolean,
  ended?: SavedCluster,
): Promise<Destination> {
  const run = runOf(scenario)
  const planned = await planRun(run.setup, student)
  const attempt = await nextExamAttempt(scenario, student, planned?.continues !== undefined)
  return {
    ...run,
    activity: examActivity(scenario.name, student, attempt),
    exam: { student, attempt, isUntimed },
    // Replacing its points takes a question of its own.
    ends: ended && !planned?.displaces?.losesPoints ? attemptStartIn(ended) : undefined,
  }
}
