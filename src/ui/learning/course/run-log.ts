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
  save((runs) => runs.map((run) => (run.startedAt === startedAt ? changed(run, change) : run)))

/** The caller may not know yet that another tab has ended the run, or has opened a hint. */
function changed(run: RunRecord, change: Partial<RunRecord>): RunRecord {
  const answerSeenAt = run.answerSeenAt ?? change.answerSeenAt
  return {
    ...run,
    ...(run.endedAt === undefined && change),
    ...(change.hints && { hints: { ...run.hints, ...change.hints } }),
    ...(answerSeenAt !== undefined && { answerSeenAt }),
  }
}

/** The current time, but after everything in the log, even if the computer's clock was set back. */
export function nextLogTime(): number {
  const times = runLog
    .getState()
    .flatMap(({ startedAt, endedAt = 0, answerSeenAt = 0 }) => [startedAt, endedAt, answerSeenAt])
  return Math.max(Date.now(), Math.max(...times) + 1)
}

storage.onOtherTab(key, () => {
  const theirs = stored()
  const ours = new Map(runLog.getState().map((run) => [run.startedAt, run]))
  const hasLost = (field: "endedAt" | "answerSeenAt"): boolean =>
    theirs.some((run) => run[field] === undefined && ours.get(run.startedAt)?.[field] !== undefined)
  // A tab with a copy of a run can write at the moment when this one records its end or its debrief.
  if (hasLost("endedAt") || hasLost("answerSeenAt")) save((runs) => runs)
  else runLog.setState(mergeRunRecords(runLog.getState(), theirs), true)
})
