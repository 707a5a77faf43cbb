import { test } from "vitest"
import { expectLessonPasses, lessons } from "./check-lessons.ts"

// solve.txt follows the lesson's text, which also fails if a goal is met before its task is done.
test.each(lessons)("lesson %s @slow", (name) => expectLessonPasses(name, { seeds: 1, only: ["solve.txt", "cases"] }))
