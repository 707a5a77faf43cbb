import { earnedTasks, type Progress } from "../../../teaching/lessons/progress.ts"
import type { RunRecord } from "../../../worker/protocol/class-sheet.ts"
import { showNotice, shownNotice } from "../../cluster/saving/notices.ts"
import { persistence } from "../../cluster/saving/persistence.ts"
import { progressStore } from "./progress.ts"
import { runLog } from "./run-log.ts"

/** The tasks of a short lesson. */
const tasksMin = 3

/** Whether a lesson's worth of tasks, or the result of an assigned run, is newer than this time. */
export function hasMuchWorkSince(time: number, { journeys }: Progress, runs: readonly RunRecord[]): boolean {
  const lessons = Object.values(journeys).filter(({ doneAt = 1, earnedAt = doneAt }) => earnedAt > time)
  const tasks = lessons.flatMap((lesson) => Object.keys(earnedTasks(lesson)))
  return tasks.length >= tasksMin || runs.some(({ endedAt = 0 }) => endedAt > time)
}

/** Call it where the learner has just finished something. A student who follows links never sees the course home. */
export function offerBackup(): void {
  const { isEvictable, backedUpAt } = persistence.getState()
  const isNeeded = isEvictable && hasMuchWorkSince(backedUpAt, progressStore.getState(), runLog.getState())
  if (isNeeded && !shownNotice.getState()) showNotice({ say: "evictable", values: {} })
}
