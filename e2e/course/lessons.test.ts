// @slow
import { test } from "vitest"
import { expectLessonPasses, lessons } from "./check-lessons.ts"
import { sampleContent } from "./sample-content.ts"

const sampled = sampleContent(lessons, 6, (name) => `${name}/`)

// solve.txt follows the lesson's text, which also fails if a goal is met before its task is done.
test.each(sampled)("lesson %s", (name) => expectLessonPasses(name, { seeds: 1, only: ["solve.txt"] }))
