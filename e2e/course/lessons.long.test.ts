import { test } from "vitest"
import { expectLessonPasses, lessons } from "./check-lessons.ts"

test.each(lessons)("%s passes its check", (name) => expectLessonPasses(name, { seeds: 5 }))
