import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import {
  mergeProgress,
  noProgress,
  readProgress,
  type LessonRecord,
  type Progress,
  type ScenarioResult,
  changeRecord,
  withLostWork,
  earnedTasks,
} from "../../../teaching/lessons/progress.ts"
import { storage } from "../../platform/storage.ts"
import { micros } from "../../../core/base/time.ts"
import { delayedTime } from "../../../worker/protocol/time.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { reportSave } from "../../cluster/saving/failed-saves.ts"
import { progressAt, progressKey } from "./stored-progress.ts"

export type { LessonRecord } from "../../../teaching/lessons/progress.ts"

const backupPrefix = "progress.backup/"

function isFullyReadable(text: string): boolean {
  const read = readProgress(text)
  return "progress" in read && read.isComplete
}

/** The original texts of stored progress that could not be read in full. */
export function unreadableProgress(): readonly string[] {
  const texts = storage
    .keys("progress")
    .toSorted()
    .flatMap((name) => storage.getItem(name) ?? [])
  return [...new Set(texts)].filter((text) => !isFullyReadable(text))
}

function backUp(text: string): boolean {
  let index = 0
  while (storage.getItem(backupPrefix + index) !== null) index++
  return storage.setItem(backupPrefix + index, text)
}

function save(progress: Progress): boolean {
  const stored = storage.getItem(progressKey)
  const isBackedUp = stored === null || isFullyReadable(stored) || backUp(stored)
  const isSaved = isBackedUp && storage.setItem(progressKey, JSON.stringify(progress))
  reportSave("progressUnsaved", isSaved)
  return isSaved
}

/** Releases up to 0.4.0 kept a lesson's entry, but without the fields that they did not know. */
function withBackup(own: Progress, backup: Progress): Progress {
  const merged = mergeProgress(own, backup)
  const lessons = Object.entries(merged.journeys).map(([id, lesson]) => [id, { ...backup.journeys[id], ...lesson }])
  return { ...merged, journeys: Object.fromEntries(lessons) }
}

/** Adds the progress that another release backed up because it could not read it, and that this one can read. */
function withBackups(own: Progress): Progress {
  const names = storage.keys(backupPrefix).filter((name) => isFullyReadable(storage.getItem(name) ?? ""))
  const merged = names.map(progressAt).reduce(withBackup, own)
  if (names.length > 0 && save(merged)) for (const name of names) storage.removeItem(name)
  return merged
}

let loaded = withBackups(progressAt())

/** The learner's progress, stored on every change and shared between tabs. */
export const progressStore = createStore<Progress>()(() => loaded)

progressStore.subscribe((state) => state !== loaded && save(state))
storage.onOtherTab(progressKey, () => {
  loaded = progressAt()
  const repaired = withLostWork(loaded, progressStore.getState(), currentCluster.getState().id)
  progressStore.setState(repaired, true)
})

export const useProgress = <T>(select: (state: Progress) => T): T => useStore(progressStore, select)

export function setLessonRecord(lesson: string, change: Partial<LessonRecord>): void {
  const { journeys } = progressStore.getState()
  const before = journeys[lesson] ?? notStarted
  const after = changeRecord(before, change)
  const hasEarned = Object.keys(after.earned ?? {}).length > Object.keys(earnedTasks(before)).length
  // A change of `steps` adds to `earned` only by renaming a task.
  const isNewWork = hasEarned && before !== notStarted && change.steps === undefined
  progressStore.setState({
    journeys: { ...journeys, [lesson]: isNewWork ? { ...after, earnedAt: Date.now() } : after },
  })
}

// "Restart this step" rewinds to a lesson's checkpoint, so that must move when the times of its cluster do.
currentCluster.subscribe(({ id, delays }, before) => {
  if (!delays || delays === before.delays) return
  for (const [lesson, { cluster, checkpoint }] of Object.entries(progressStore.getState().journeys)) {
    if (cluster !== id || !checkpoint) continue
    const at = delayedTime(micros(checkpoint.at), delays[checkpoint.branch])
    setLessonRecord(lesson, { checkpoint: { ...checkpoint, at } })
  }
})

export const notStarted: LessonRecord = {
  cluster: "",
  attempts: 0,
  lasted: {},
  walk: { open: 0, past: {}, guesses: {}, values: {} },
  hints: {},
}

/** Records a scenario's result, unless an earlier one was better. */
export const addScenarioResult = (name: string, result: ScenarioResult): void =>
  progressStore.setState((state) => mergeProgress(state, { ...noProgress, scenarios: { [name]: result } }))

/** The ID of the lesson whose latest attempt has this cluster. */
export const lessonWithCluster = (clusterId: string): string | undefined =>
  Object.entries(progressStore.getState().journeys).find(([, { cluster }]) => cluster === clusterId)?.[0]

/** Adds the progress of a backup. */
export const restoreProgress = (backup: Progress): void =>
  progressStore.setState((own) => mergeProgress(own, backup), true)

export const addRecaps = (added: Progress["recaps"]): void =>
  progressStore.setState(({ recaps }) => ({ recaps: [...recaps, ...added] }))

type Recap = Progress["recaps"][number]

/** Schedules a recap question again, or removes it. */
export const replaceRecap = ({ lesson, prediction }: Recap, next: Recap | undefined): void =>
  progressStore.setState(({ recaps }) => ({
    recaps: recaps.flatMap((each) => (each.lesson === lesson && each.prediction === prediction ? (next ?? []) : each)),
  }))
