import { expect, test } from "vitest"
import { builtinLesson, coreLessons, doEveryStep } from "./do-steps.ts"

test.each(coreLessons)("having every step done finishes %s @slow", (folder) => {
  expect(doEveryStep(builtinLesson(folder))).toBe("")
})
