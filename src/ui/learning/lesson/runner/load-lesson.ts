import type { Lesson } from "../../../../teaching/lessons/contract.ts"
import { versionFor, wasBegunOn } from "../../../../teaching/lessons/versions.ts"
import { requestedLanguage } from "../../course/language.ts"
import type { LessonRead } from "../../../../worker/protocol/lesson.ts"
import {
  archiveOf,
  bundleOf,
  bundleOnProfile,
  importedAs,
  lessonsIn,
  library,
  loadLibrary,
} from "../../course/library.ts"
import { readLesson } from "../../../cluster/engine/connection.ts"
import { progressStore } from "../../course/progress.ts"
import { reportFailedDownload } from "../../course/failed-download.ts"
import { earlierDefaultProfiles } from "../../../../worker/protocol/time.ts"

/** Loads the latest version of a lesson. With `profile`, it runs on that one unless it names its own. */
export async function loadLesson(folder: string, profile?: number): Promise<LessonRead | undefined> {
  const files = await (profile === undefined ? bundleOf(folder) : bundleOnProfile(folder, profile))
  const read = files && (await readLesson(files, requestedLanguage()))
  if (files && !read) reportFailedDownload()
  const id = importedAs(folder)?.lesson?.id
  return read?.lesson && id !== undefined ? { ...read, lesson: { ...read.lesson, id } } : read
}

/**
 * The version of a lesson on which the learner's progress continues. Undefined if the archive is needed and cannot be
 * loaded, because moving the progress to another version would lose part of it.
 */
export async function versionInProgress(latest: Lesson): Promise<Lesson | undefined> {
  const record = progressStore.getState().journeys[latest.id]
  if (!record || record.walk.open === 0 || wasBegunOn(latest, record)) return latest
  const [released, onEarlierProfiles] = await Promise.all([releasedVersions(latest), earlierProfilesOf(latest)])
  return released && onEarlierProfiles && versionFor(record, latest, [...released, ...onEarlierProfiles])
}

/** A lesson that names no profile, as earlier releases ran it. Undefined if it cannot be loaded. */
async function earlierProfilesOf({ id, namesNoProfile }: Lesson): Promise<readonly Lesson[] | undefined> {
  const folder = namesNoProfile && (await folderOf(id))
  if (folder === undefined) return []
  const read = await Promise.all(earlierDefaultProfiles.map((profile) => loadLesson(folder, profile)))
  return read.includes(undefined) ? undefined : read.flatMap((each) => each?.lesson ?? [])
}

/** The released versions of a lesson, oldest first. Undefined if they cannot be loaded. */
export async function releasedVersions(latest: Lesson): Promise<readonly Lesson[] | undefined> {
  if (!lessonsIn(library.getState()).findLast(({ id }) => id === latest.id)?.isArchived) return []
  const archive = await archiveOf(latest.id)
  if (!archive) return undefined
  const released: Lesson[] = []
  for (const { release, files } of archive) {
    const lesson = (await readLesson(files, requestedLanguage()))?.lesson
    if (!lesson) {
      reportFailedDownload()
      return undefined
    }
    released.push({ ...lesson, release })
  }
  return released
}

/** The folder of a lesson; undefined if no lesson has that ID. */
export async function folderOf(id: string): Promise<string | undefined> {
  await loadLibrary()
  return lessonsIn(library.getState()).findLast((lesson) => lesson.id === id)?.folder
}

/** Loads a lesson by its ID without opening it, in the version that the learner's progress refers to. */
export async function lessonOf(id: string): Promise<Lesson | undefined> {
  const folder = await folderOf(id)
  const lesson = folder === undefined ? undefined : (await loadLesson(folder))?.lesson
  return lesson && versionInProgress(lesson)
}
