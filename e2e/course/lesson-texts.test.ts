// Checks of all built-in lessons that need no cluster.
import { globSync } from "node:fs"
import { basename } from "node:path"
import { expect, test } from "vitest"
import { builtinLessons, filesIn, lessonFoldersIn } from "../../src/cli/lesson-folders.ts"
import { claimsOf, readEvidence } from "../../src/teaching/lessons/check/evidence.ts"
import { choiceWarnings, shownChoices } from "../../src/teaching/lessons/choices.ts"
import { lessonIn } from "./read-lessons.ts"

const lessons = lessonFoldersIn(builtinLessons).map((folder) => ({ ...lessonIn(folder), files: filesIn(folder) }))

const predictions = lessons.flatMap((lesson) =>
  lesson.steps.flatMap((step) => (step.type === "predict" && step.choices.length > 0 ? [{ lesson, step }] : [])),
)

test("no prediction gives its answer away by its form", () => {
  const warnings = predictions.flatMap(({ lesson, step }) =>
    choiceWarnings(step, lesson.steps).map((warning) => `${lesson.id}, ${step.id}: ${warning}`),
  )
  expect(warnings).toEqual([])
})

test("the key of a prediction is its only choice without an explanation of the mistake", () => {
  const mismatched = predictions.filter(
    ({ step: { truth, choices } }) =>
      typeof truth === "string" && choices.some(({ id, feedback }) => (id === truth) === Boolean(feedback)),
  )
  expect(mismatched.map(({ lesson, step }) => `${lesson.id}, ${step.id}`)).toEqual([])
})

test.each([0, -1])("always choosing the choice at %i is little better than chance", (position) => {
  const right = predictions.filter(({ lesson, step }) => shownChoices(lesson, step).at(position)?.id === step.truth)
  const byChance = predictions.reduce((sum, { step }) => sum + 1 / step.choices.length, 0)
  expect(right.length).toBeLessThan(1.35 * byChance)
})

test("every claim that something is not simulated has a command that tests it", () => {
  const untested = lessons.flatMap((lesson) => {
    const { evidence } = readEvidence(lesson.files, lesson)
    return claimsOf(lesson).flatMap((subject) => (subject in evidence ? [] : [`${lesson.id}: ${subject}`]))
  })
  expect(untested).toEqual([])
})

test("every review is a task of the bank", () => {
  const bank = globSync("practice/tasks/**/*.yaml", { cwd: builtinLessons }).map((path) => basename(path, ".yaml"))
  expect(lessons.flatMap(({ review = [] }) => review).filter((id) => !bank.includes(id))).toEqual([])
})
