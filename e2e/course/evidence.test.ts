// @long
import { basename } from "node:path"
import { assert, expect, test } from "vitest"
import { builtinLessons, filesIn, lessonFoldersIn } from "../../src/cli/lesson-folders.ts"
import { checkEvidence, evidenceFile, readEvidence } from "../../src/teaching/lessons/check/evidence.ts"
import { readLesson } from "../../src/teaching/lessons/read/lesson.ts"

const lessons = lessonFoldersIn(builtinLessons).map((folder) => [basename(folder), filesIn(folder)] as const)

test.each(lessons.filter(([, files]) => evidenceFile in files))(
  "what lesson %s calls not simulated still is not",
  (_, files) => {
    const lesson = readLesson(files)
    assert("steps" in lesson)
    expect(checkEvidence(lesson, readEvidence(files, lesson).evidence)).toEqual([])
  },
)
