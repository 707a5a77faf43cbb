import type { Progress } from "../../../teaching/lessons/progress.ts"
import type { SavedCluster } from "../../cluster/saving/cluster-store.ts"
import { courseIdIn, library, loadLibrary } from "./library.ts"
import { progressStore } from "./progress.ts"
import { runLog } from "./run-log.ts"
import type { RunRecord } from "../../../worker/protocol/class-sheet.ts"
import { studentStore } from "./student.ts"
import { clusterStore } from "../../cluster/saving/cluster-list.ts"
import { saveCluster, savesEnd } from "../../cluster/saving/save.ts"

/** All of a student's work in one course. A backup holds it whole, and a hand-in file the part that can be graded. */
export interface Work {
  /** The id of the course, if it has one. */
  readonly course?: string | undefined
  /** Backups of 0.2.0 lack it. */
  readonly student?: string | undefined
  readonly progress: Progress
  /** The runs of assignments. Backups of 0.3.0 lack them. */
  readonly runs?: readonly RunRecord[]
  /** Their recordings prove the progress. */
  readonly clusters: readonly SavedCluster[]
}

/** The work in this browser, with the open cluster as it is now. */
export async function currentWork(): Promise<Work> {
  await Promise.all([saveCluster(), savesEnd(), loadLibrary()])
  const clusters = await clusterStore.all()
  return {
    course: courseIdIn(library.getState()),
    student: studentStore.getState(),
    progress: progressStore.getState(),
    runs: runLog.getState(),
    clusters,
  }
}
