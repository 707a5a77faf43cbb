import type { Files, Lesson, Problem } from "../contract.ts"
import { isLab } from "../labs/folder.ts"
import { translationFor, translationsIn } from "../translation/files.ts"
import { readTranslation, type Translated } from "../translation/read.ts"
import { problemLog, readLessonFile } from "./lesson-file.ts"
import { readLab } from "../labs/read-lab.on-demand.ts"

/** The maximum number of problems reported for one lesson. */
const problemsMax = 50

/**
 * Reads a lesson from its folder, in `language` if it has a translation that still fits. If the lesson is invalid,
 * returns the problems found, up to `problemsMax`.
 */
export function readLesson(files: Files, language = ""): Lesson | { readonly problems: readonly Problem[] } {
  if (isLab(files)) return readLab(files)
  const log = problemLog("lesson.md")
  const original = readLessonFile(files, log)
  const translation = translationFor(files, language, original?.language)
  const translated = translation && readTranslation(files, original, translation).lesson
  return translated ?? original ?? { problems: log.problems.slice(0, problemsMax) }
}

/** Reads all translations in a lesson's folder. */
export function readTranslations(files: Files): readonly Translated[] {
  const translations = translationsIn(files)
  const original = translations.length > 0 ? readLessonFile(files, problemLog("lesson.md")) : undefined
  return translations.map((each) => readTranslation(files, original, each))
}
