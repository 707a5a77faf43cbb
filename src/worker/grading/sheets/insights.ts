// What a class's work says about the course.
import { groupBy } from "../../../core/base/group.ts"
import type { StudentRow, StuckStep, WrongPrediction } from "../../protocol/class-sheet.ts"

/** The steps that a student did not pass or needed a hint for. Those that stopped the most students come first. */
export function stuckSteps(students: readonly StudentRow[]): readonly StuckStep[] {
  const outcomes = students.flatMap(({ work }) =>
    work.flatMap(({ assignment, steps }) => steps.map((step) => ({ assignment, ...step }))),
  )
  return groupsOf(outcomes, ({ assignment, id }) => [assignment, id])
    .map(({ first: { assignment, id, title }, all }) => ({
      assignment,
      step: id,
      title,
      reached: all.length,
      stuck: all.filter(({ passed }) => !passed).length,
      tookHint: all.filter(({ tookHint }) => tookHint).length,
    }))
    .filter(({ stuck, tookHint }) => stuck + tookHint > 0)
    .toSorted((a, b) => b.stuck - a.stuck || b.tookHint - a.tookHint)
}

/** Each wrong answer to a prediction, the commonest first. */
export function wrongPredictions(students: readonly StudentRow[]): readonly WrongPrediction[] {
  const answers = students.flatMap(({ work }) =>
    work.flatMap(({ assignment, predictions }) => predictions.map((prediction) => ({ assignment, ...prediction }))),
  )
  return groupsOf(answers, ({ assignment, id }) => [assignment, id])
    .flatMap((question) =>
      groupsOf(
        question.all.filter(({ isWrong }) => isWrong),
        ({ answer }) => [answer],
      ).map(({ first, all }) => ({
        assignment: first.assignment,
        prediction: first.id,
        question: first.question,
        answer: first.answer,
        students: all.length,
        answered: question.all.length,
      })),
    )
    .toSorted((a, b) => b.students - a.students || a.answered - b.answered)
}

/** The items that share a key, and one of them to read the key's fields from. */
const groupsOf = <T>(items: readonly T[], keyOf: (item: T) => readonly string[]) =>
  [...groupBy(items, (item) => JSON.stringify(keyOf(item))).values()].map((all) => ({ first: all[0] as T, all }))
