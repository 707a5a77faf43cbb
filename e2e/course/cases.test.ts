// A learner who has not understood a lesson must not be able to tell a right change from a wrong one by its form.
import { expect, test } from "vitest"
import { checkCase } from "../../src/cli/check-case.ts"
import { builtinLessons, lessonFoldersIn } from "../../src/cli/lesson-folders.ts"
import { plainText } from "../../src/teaching/lessons/choices.ts"
import { approval, type Case } from "../../src/teaching/lessons/contract.ts"
import { flattenInlines, inlinesIn } from "../../src/teaching/lessons/expressions.ts"
import { lessonIn } from "./read-lessons.ts"

const lessons = lessonFoldersIn(builtinLessons)
  .filter((folder) => !folder.endsWith("template"))
  .map(lessonIn)
const reviews = lessons.flatMap(({ cases = [] }) => cases.filter(({ review }) => review))
const isRight = ({ question }: Case): boolean => question.truth === approval

const choiceLengths = ({ question }: Case): ReadonlyMap<string, number> =>
  new Map(
    question.choices
      .filter(({ id }) => id !== approval)
      .map(({ id, words }) => [id, plainText(flattenInlines(words)).length]),
  )

/** Of all pairs of a right and a wrong change, the share in which the right one measures more. Guessing gives a half. */
function expectNoTell(measure: (asked: Case) => number): void {
  const right = reviews.filter(isRight).map(measure)
  const wrong = reviews.filter((each) => !isRight(each)).map(measure)
  const wins = right.flatMap((a) => wrong.map((b) => (Math.sign(a - b) + 1) / 2))
  const share = wins.reduce((sum, each) => sum + each) / wins.length
  expect(share).toBeGreaterThanOrEqual(0.35)
  expect(share).toBeLessThanOrEqual(0.65)
}

test("every lesson but the core's project ends with a case", () => {
  expect(lessons.filter(({ cases }) => !cases).map(({ id }) => id)).toEqual(["ship-it"])
})

test("about half of the reviewed changes are right", () => {
  expect(reviews.length).toBeGreaterThanOrEqual(40)
  expect(reviews.filter(isRight).length / reviews.length).toBeCloseTo(0.5, 1)
})

test.each<[string, (asked: Case) => number]>([
  ["the length of its task", ({ question }) => plainText(inlinesIn(question.blocks)).length],
  ["the length of its choices", (asked) => [...choiceLengths(asked).values()].reduce((sum, each) => sum + each)],
  ["the number of its choices", ({ question }) => question.choices.length],
  ["the commands that are shown with it", ({ review }) => review!.commandsBefore.length],
])("a right change is not told apart by %s", (_, measure) => expectNoTell(measure))

test.each([
  ["longest", Math.max],
  ["shortest", Math.min],
])("of a wrong change, the true fault is not usually the %s choice", (_, extreme) => {
  const wrong = reviews.filter((each) => !isRight(each))
  const givenAway = wrong.filter((asked) => {
    const lengths = choiceLengths(asked)
    return lengths.get(asked.question.truth as string) === extreme(...lengths.values())
  })
  expect(givenAway.length / wrong.length).toBeLessThanOrEqual(0.45)
})

test("a right change is not told apart by the length of its difference @long", () => {
  const differences = new Map<Case, readonly string[]>()
  for (const asked of reviews) {
    // The difference is logged first. Commands and paths follow it.
    const keep = (text: string): unknown => differences.set(asked, text.split(/^(?:\$|path:) /m)[0]!.split("\n"))
    expect(checkCase(asked, keep), asked.question.id).toEqual([])
  }
  expectNoTell((asked) => differences.get(asked)!.length)
  expectNoTell((asked) => differences.get(asked)!.filter((line) => /^[+-]/.test(line)).length)
}, 900_000)
