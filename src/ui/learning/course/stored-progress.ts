import { isObject } from "../../../core/base/json.ts"
import { noProgress, readProgress, type LessonRecord, type Progress } from "../../../teaching/lessons/progress.ts"
import { storage } from "../../platform/storage.ts"

export const progressKey = "progress.v2"

export function progressAt(key = progressKey): Progress {
  const read = readProgress(storage.getItem(key) ?? "")
  return "error" in read ? noProgress : read.progress
}

/** Edits the stored JSON itself, and skips the lessons that it cannot read, which a newer release may have written. */
export function putLessons(lessons: readonly [string, LessonRecord][], added: Progress["recaps"] = []): void {
  const stored = storage.getItem(progressKey) === null ? noProgress : storage.getJson(progressKey)
  const { version, journeys: own, recaps: scheduled = [] } = isObject(stored) ? stored : {}
  if (lessons.length === 0 || version !== noProgress.version || !isObject(own)) return
  const readable = progressAt().journeys
  const put = new Map(lessons.filter(([id]) => Object.hasOwn(readable, id) || !Object.hasOwn(own, id)))
  const recaps = [added.filter(({ lesson }) => put.has(lesson)), scheduled].flat()
  const journeys = { ...own, ...Object.fromEntries(put) }
  storage.setItemOrRemember(progressKey, JSON.stringify({ ...(stored as object), journeys, recaps }))
}
