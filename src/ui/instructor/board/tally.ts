import { groupBy } from "../../../core/base/group.ts"
import type { Prediction } from "../../../teaching/lessons/contract.ts"
import { verdictOf } from "../../../teaching/lessons/lesson-state.ts"
import { answerText } from "../../../teaching/lessons/step-title.ts"

export interface Bar {
  /** Undefined for the rest of the answers. */
  readonly text: string | undefined
  readonly count: number
  /** False too if the right answer depends on each student's cluster. */
  readonly isRight: boolean
}

const numbersMax = 6

/** How many students gave each choice, or each of the commonest numbers. Any other text of theirs is never shown. */
export function tally(prediction: Prediction, answers: readonly string[]): readonly Bar[] {
  const { choices, truth } = prediction
  const isNumeric = choices.length === 0
  const groups = groupBy(answers, (answer) => (isNumeric ? String(Number(answer)) : answer))
  const countOf = (answer: string): number => groups.get(answer)?.length ?? 0
  const listed = isNumeric
    ? [...groups.keys()]
        .filter((answer) => Number.isFinite(Number(answer)))
        .toSorted((a, b) => countOf(b) - countOf(a))
        .slice(0, numbersMax)
        .toSorted((a, b) => Number(a) - Number(b))
    : choices.map(({ id }) => id)
  const bars = listed.map((answer) => ({
    text: answerText(prediction, answer),
    count: countOf(answer),
    isRight: typeof truth === "string" && verdictOf(prediction, answer, truth) === "right",
  }))
  const rest = answers.length - bars.reduce((sum, { count }) => sum + count, 0)
  return rest > 0 ? [...bars, { text: undefined, count: rest, isRight: false }] : bars
}
