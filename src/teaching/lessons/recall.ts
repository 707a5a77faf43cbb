import type { Lesson, Prediction } from "./contract.ts"
import { verdictIn, type LessonState } from "./lesson-state.ts"

interface Question {
  readonly prediction: Prediction
  readonly truth: string
}

/** The prediction to ask again at a lesson's end. It is one of its `recap`, preferably one that the learner got wrong. */
export function questionToRecall(lesson: Lesson, walk: LessonState): Question | undefined {
  const predictions = lesson.steps.flatMap((step) => (step.type === "predict" ? [step.id] : []))
  const ids = lesson.recap.length > 0 ? lesson.recap : predictions
  // A skipped question counts as a wrong one.
  const outcomes = ids.flatMap((id) => verdictIn(lesson, { ...walk, guesses: { [id]: "", ...walk.guesses } }, id) ?? [])
  return outcomes.find(({ verdict }) => verdict === "wrong") ?? outcomes[0]
}
