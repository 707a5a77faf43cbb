import {
  attemptsMax,
  countingRuns,
  debriefRule,
  drawOf,
  isOpen,
  nextRun,
  numberOf,
  practiceReason,
  type RunAssignment,
} from "../../../worker/grading/sheets/attempts.ts"
import type { RunRecord } from "../../../worker/protocol/class-sheet.ts"
import { attemptText } from "../scenario/attempts/text.ts"

/** What the course home says about an assignment's attempts. */
export function attemptTerms(
  assignment: RunAssignment,
  student: string,
  runs: readonly RunRecord[],
): readonly string[] {
  const history = { assignment, runs }
  const next = nextRun(drawOf(assignment, student))
  const isUnfinished = countingRuns(history, next.draw).some((run) => isOpen(history, run))
  if (practiceReason(history, next)) return [attemptText(isUnfinished ? "terms>unfinished" : "terms>practice")]
  const { kind, counts, afterAnswer } = assignment
  if (kind !== "exam" && afterAnswer !== "counts" && debriefRule(assignment) === "after-run")
    return [attemptText("terms>untilAnswer")]
  const max = attemptsMax(assignment)
  const used = numberOf(history, next) - 1
  return [
    ...(max < Infinity ? [attemptText(used > 0 ? "terms>left" : "terms>limit", { count: max - used })] : []),
    ...(max > 1 ? [attemptText(counts === "last" ? "terms>last" : "terms>best")] : []),
  ]
}
