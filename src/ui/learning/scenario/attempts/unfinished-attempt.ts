import { isOpen, practiceReason, type RunHistory } from "../../../../worker/grading/sheets/attempts.ts"
import { attemptStartIn } from "../../../../worker/grading/sheets/runs.ts"
import type { RunRecord } from "../../../../worker/protocol/class-sheet.ts"
import type { SavedCluster } from "../../../cluster/saving/cluster-store.ts"

export interface UnfinishedAttempt {
  readonly record: RunRecord
  /** The ID of its cluster, if this browser has that. */
  readonly cluster: string | undefined
  /** Whether the student has not seen it open. Starting the assignment again then continues it. */
  readonly isStartInterrupted: boolean
}

/** The attempt of a draw that is under way. */
export function unfinishedAttempt(
  history: RunHistory,
  draw: string,
  clusters: readonly SavedCluster[],
): UnfinishedAttempt | undefined {
  const record = history.runs.find(
    (run) =>
      run.assignment === history.assignment.id &&
      run.draw === draw &&
      isOpen(history, run) &&
      !practiceReason(history, run),
  )
  if (!record) return undefined
  const cluster = clusters.find((each) => attemptStartIn(each) === record.startedAt)?.id
  // A record gets its inputs when the page first shows the run, and its score when the setup has ended. Releases up to
  // 0.5.0 logged an attempt before they saved it, so one that was never shown may have no cluster.
  const isStartInterrupted = (cluster === undefined ? record.inputs : record.score) === undefined
  return { record, cluster, isStartInterrupted }
}
