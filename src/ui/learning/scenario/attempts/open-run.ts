// The run of an assignment that is in the open cluster.
import {
  hintDebtOf,
  hintsRead,
  isOpen,
  practiceReason,
  type RunAssignment,
  type RunHistory,
} from "../../../../worker/grading/sheets/attempts.ts"
import type { RunRecord } from "../../../../worker/protocol/class-sheet.ts"
import type { Assignment } from "../../../../teaching/lessons/contract.ts"
import type { ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import { assignmentsIn, useLibrary } from "../../course/library.ts"
import { useRunLog } from "../../course/run-log.ts"

export interface LoggedRun extends RunHistory {
  readonly assignment: RunAssignment
  readonly record: RunRecord
}

/** Undefined for a run that is not assigned, or that was started in another browser. */
export function loggedRun(
  startedAt: number | undefined,
  assignments: readonly Assignment[],
  runs: readonly RunRecord[],
): LoggedRun | undefined {
  const record = runs.find((run) => run.startedAt === startedAt)
  const assignment = assignments.filter((each) => each.kind !== "lesson").find(({ id }) => id === record?.assignment)
  return record && assignment && { assignment, runs, record }
}

export const useLoggedRun = ({ attempt }: ScenarioRunView): LoggedRun | undefined =>
  loggedRun(attempt?.startedAt, assignmentsIn(useLibrary()), useRunLog())

/** Whether what the student does now can still earn points. */
export const isAtStake = (run: LoggedRun | undefined): boolean =>
  run !== undefined && isOpen(run, run.record) && practiceReason(run, run.record) === undefined

/** A run's points, less the cost of hints that were read in an earlier attempt or before a rewind. */
export function usePoints(view: ScenarioRunView): number {
  const run = useLoggedRun(view)
  if (!run || practiceReason(run, run.record)) return view.points
  const charged = view.hints.reduce((sum, { text, cost }) => (text === undefined ? sum : sum + cost), 0)
  return Math.max(0, view.points - hintDebtOf(run, run.record, charged))
}

/** Whether a hint already counts against the run, so that opening it costs nothing more. */
export const isPaidFor = (run: LoggedRun | undefined, hint: number): boolean =>
  run !== undefined &&
  isAtStake(run) &&
  run.assignment.afterAnswer !== "counts" &&
  hintsRead(run, run.record.draw).has(String(hint))
