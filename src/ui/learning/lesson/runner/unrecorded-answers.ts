import type { Step } from "../../../../teaching/lessons/contract.ts"

type Answers = Readonly<Record<string, string>>

/** Progress is stored before the cluster is, and an experiment earns its point only with the answer in the recording. */
export const unrecordedAnswers = (
  steps: readonly Step[],
  stored: Answers,
  recorded: Answers,
): readonly (readonly [id: string, answer: string])[] =>
  Object.entries(stored).filter(
    ([id, answer]) => steps.some((step) => step.type === "experiment" && step.id === id) && recorded[id] !== answer,
  )
