// A run starts in a cluster without an ID, which is not saved, so an interruption leaves nothing of it. It is paused,
// and shows no task, until it is saved and counted here.
import { translateMessage } from "../../../../messages/format.ts"
import { saveClusterAs } from "../../../cluster/saving/save.ts"
import { acquireLock, type ClusterLock } from "../../../cluster/saving/tab-lock.ts"
import type { DestinationOf } from "../../../navigation/destination.ts"
import { addRuns } from "../../course/run-log.ts"
import { countExamAttempt } from "./exam-count.ts"
import { planRun, stillHolds, type PlannedAttempt } from "./plan-run.ts"

/** Two tabs must not both count their run as the same attempt. Each holds this lock for one save. */
async function lockAttempts(signal: AbortSignal): Promise<ClusterLock> {
  for (;;) {
    signal.throwIfAborted()
    const lock = await acquireLock("attempts", 1_000)
    if (lock) return lock
  }
}

/**
 * Saves the run that has begun under this ID, and counts it. Once the save is requested, an abort stops neither.
 * Returns false, and does nothing, if the plan no longer holds.
 */
export async function saveAndCount(
  cluster: string,
  { setup, exam }: DestinationOf<"run">,
  planned: PlannedAttempt | undefined,
  signal: AbortSignal,
): Promise<boolean> {
  const lock = planned && (await lockAttempts(signal))
  try {
    const latest = planned && (await planRun(setup, exam?.student))
    signal.throwIfAborted()
    if (planned && latest && !stillHolds(planned, latest)) return false
    const outcome = await saveClusterAs(cluster, planned?.isAtStake ?? false)
    if (outcome !== "saved")
      throw new Error(translateMessage(outcome === "full" ? "share>attemptUnsaved" : "share>setupStopped"))
    if (planned) addRuns([planned.record])
    if (exam) countExamAttempt(setup, exam)
    return true
  } finally {
    lock?.release()
  }
}
