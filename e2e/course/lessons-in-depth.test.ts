// @long
import { test } from "vitest"
import { expectLessonPasses, lessons } from "./check-lessons.ts"

test.each(lessons)("%s passes its check", (name) => expectLessonPasses(name, { seeds: 5 }))

test.each(lessons)("%s works for a reader who takes five minutes over each step", (name) =>
  expectLessonPasses(name, { seeds: 1, only: ["solve.txt"], pauseSeconds: 300 }),
)
