// Judges the learner's answer to the question of a scenario's `diagnosis`. The debrief follows the answer, so only the
// first one counts.
import type { Input } from "../../core/sim/recording.ts"
import { culpritAnswerId, culpritKey } from "./culprit.ts"
import type { DiagnosisView } from "./diagnosis-view.ts"

/** The id of the answer that holds the positions of the chosen `choices`, such as "0,3". */
export const causeAnswerId = "cause"

/** Answers by their ids. */
type Answers = Readonly<Record<string, string>>

/** Whether an answer would replace one after which the learner has seen the debrief. */
export const isTooLate = (id: string, has: (id: string) => boolean): boolean =>
  (id === culpritAnswerId || id === causeAnswerId) && (has(id) || has(causeAnswerId))

/** Whether a branch has an answer to the question that another branch lacks. */
export const hasOwnAnswer = (inputs: readonly Input<unknown>[], others: readonly Input<unknown>[]): boolean =>
  inputs.some(
    ({ at, body }) =>
      body.type === "play/answer" &&
      (body.id === culpritAnswerId || body.id === causeAnswerId) &&
      !others.some((other) => other.at === at && other.body.type === body.type),
  )

/** Undefined until the learner has answered. */
export function isDiagnosed({ culprits, choices }: DiagnosisView, answers: Answers): boolean | undefined {
  const { [culpritAnswerId]: culprit, [causeAnswerId]: cause } = answers
  if (culprit !== undefined) return culprits.some((each) => culpritKey(each) === culprit)
  const correct = choices.flatMap((choice, index) => (choice.correct ? [index] : []))
  return cause === undefined ? undefined : cause === correct.join(",")
}

/** The answers to the question that a branch's inputs give in the run that began at `begunAt`. */
function answersIn(inputs: readonly Input<unknown>[], begunAt: number): Answers {
  const answers: Record<string, string> = {}
  let isInRun = false
  for (const { at, body } of inputs) {
    if (body.type === "play/start") isInRun = at === begunAt
    if (!isInRun || body.type !== "play/answer" || isTooLate(body.id, (id) => id in answers)) continue
    if (body.id === culpritAnswerId || body.id === causeAnswerId) answers[body.id] = body.answer
  }
  return answers
}

/**
 * The answers that count in a history with these branches, so that rewinding gives no second try. A recording does not
 * say which branch was answered first, so a wrong answer counts before a right one.
 */
export function answersThatCount(
  diagnosis: DiagnosisView,
  branches: readonly (readonly Input<unknown>[])[],
  begunAt: number,
): Answers {
  const given = branches.map((inputs) => answersIn(inputs, begunAt))
  const judged = (verdict: boolean): Answers | undefined =>
    given.find((answers) => isDiagnosed(diagnosis, answers) === verdict)
  return judged(false) ?? judged(true) ?? {}
}
