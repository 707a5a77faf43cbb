// @long
import { test } from "vitest"
import { runsEveryCase } from "../../src/tooling/test-tiers.ts"
import { sampleCases } from "../../src/dev/testing/sample-cases.ts"
import { expectLessonPasses, lessons } from "./check-lessons.ts"

test.each(sampleCases(lessons, 2))("%s passes its check", (name) =>
  expectLessonPasses(name, { seeds: runsEveryCase ? 5 : 1 }),
)

test.each(sampleCases(lessons, 2))("%s works for a reader who takes five minutes over each step", (name) =>
  expectLessonPasses(name, { seeds: 1, only: ["solve.txt"], pauseSeconds: 300 }),
)
