import { readdirSync, readFileSync } from "node:fs"
import { basename, join } from "node:path"
import { expect, onTestFinished, vi } from "vitest"
import { checkLesson, type CheckOptions } from "../../src/cli/check-lesson.ts"
import { builtinLessons, lessonFoldersIn } from "../../src/cli/lesson-folders.ts"
import { coachNotesOn } from "./coach-notes.ts"

/** The names of the built-in lessons' folders. */
export const lessons: readonly string[] = lessonFoldersIn(builtinLessons).map((folder) => basename(folder))

/** Expects that `orrery lesson check` passes without warnings, and that the coach corrects no solution. */
export function expectLessonPasses(name: string, options: CheckOptions): void {
  const folder = join(builtinLessons, name)
  const log = vi.spyOn(console, "log").mockReturnValue()
  const errors = vi.spyOn(console, "error").mockReturnValue()
  onTestFinished(() => void vi.restoreAllMocks())
  const coachNotes: string[] = []
  const exitCode = checkLesson(folder, {
    ...options,
    onCommand: (cluster, command) => void coachNotes.push(...coachNotesOn(cluster, command)),
  })
  // lesson-texts.test.ts reports guessable predictions, for all lessons.
  expect(errors.mock.calls.flat().filter((line) => !/: prediction [\w-]+: /.test(line))).toEqual([])
  expect(exitCode, log.mock.calls.join("\n")).toBe(0)
  expect(coachNotes).toEqual([])

  const files = readdirSync(folder)
  expect(readFileSync(join(folder, "solve.txt"), "utf8")).toMatch(/^follow$/m)
  expect(files).toContain("solve-2.txt")
  expect(files.filter((file) => file.startsWith("wrong-")).length).toBeGreaterThanOrEqual(2)
}
