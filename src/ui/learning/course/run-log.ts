// The student's runs of assignments. The log outlasts their clusters, so deleting one gives no attempt back.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { mergeRunRecords, readRunRecords, unreadableRunRecords } from "../../../worker/grading/sheets/run-records.ts"
import type { RunRecord } from "../../../worker/protocol/class-sheet.ts"
import { reportSave } from "../../cluster/saving/failed-saves.ts"
import { storage } from "../../platform/storage.ts"

const key = "runs"

const stored = (): readonly RunRecord[] => readRunRecords(storage.getJson(key))

export const runLog = createStore<readonly RunRecord[]>()(stored)

export const useRunLog = (): readonly RunRecord[] => useStore(runLog)

/** Another tab may have written since this one last read, so its records are read again first. */
function save(change: (runs: readonly RunRecord[]) => readonly RunRecord[]): void {
  const runs = change(mergeRunRecords(runLog.getState(), stored()))
  runLog.setState(runs, true)
  const entries = [...unreadableRunRecords(storage.getJson(key)), ...runs]
  reportSave("progressUnsaved", storage.setItem(key, JSON.stringify(entries)), key)
}

/** Adds a new run, or the runs of a backup. */
export const addRuns = (added: readonly RunRecord[]): void => save((runs) => mergeRunRecords(added, runs))

export const changeRun = (startedAt: number, change: Partial<RunRecord>): void =>
  save((runs) => runs.map((run) => (run.startedAt === startedAt ? { ...run, ...change } : run)))

/** The current time, but after everything in the log, even if the computer's clock was set back. */
export function nextLogTime(): number {
  const times = runLog
    .getState()
    .flatMap(({ startedAt, endedAt = 0, answerSeenAt = 0 }) => [startedAt, endedAt, answerSeenAt])
  return Math.max(Date.now(), Math.max(...times) + 1)
}

storage.onOtherTab(key, () => {
  const theirs = stored()
  const ended = new Set(runLog.getState().flatMap(({ startedAt, endedAt }) => (endedAt === undefined ? [] : startedAt)))
  // A tab with a copy of a run can write at the moment when this one records its end.
  const hasLostEnd = theirs.some(({ startedAt, endedAt }) => endedAt === undefined && ended.has(startedAt))
  if (hasLostEnd) save((runs) => runs)
  else runLog.setState(mergeRunRecords(runLog.getState(), theirs), true)
})
