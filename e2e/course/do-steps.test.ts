import { expect, test } from "vitest"
import { casesOfTurn } from "../../src/dev/testing/sample-cases.ts"
import { isTask } from "../../src/teaching/lessons/lesson-state.ts"
import { seed } from "../../src/tooling/test-tiers.ts"
import { canDoStep, solutionsAt } from "../../src/ui/learning/lesson/runner/solution.ts"
import { builtinLesson, coreLessons, doEveryStep } from "./do-steps.ts"

// An attack has no solution of its own: it tests the work of the tasks before it.
test.each(coreLessons)("every task of %s has a solution", (folder) => {
  const lesson = builtinLesson(folder)
  const hasSolution = (index: number): boolean =>
    lesson.steps[index]?.type === "check"
      ? solutionsAt(lesson, index, {}).some(({ position }) => position === index)
      : canDoStep(lesson, index, {}, [])
  expect(lesson.steps.filter((step, index) => isTask(step) && step.type !== "attack" && !hasSolution(index))).toEqual(
    [],
  )
})

// The project takes as long as several lessons.
const short = coreLessons.slice(0, -1)

test.each(casesOfTurn(short, 2, seed))("having every step done finishes %s @slow", { timeout: 60_000 }, (folder) => {
  expect(doEveryStep(builtinLesson(folder))).toBe("")
})
