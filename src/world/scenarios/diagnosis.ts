import { optional, record } from "../../core/base/shape/record.ts"
import { booleanShape, text } from "../../core/base/shape/scalars.ts"
import { described, list, type Shaped } from "../../core/base/shape/shape.ts"

const name = text({ max: 60 })

const cause = record({
  evidence: described(
    "A short diagnostic path. The text that its last command shows is the evidence of the cause",
    list(record({ run: text({ max: 2_000 }), shows: text({ max: 200 }) }), { min: 1, max: 10 }),
  ),
  lesson: optional(described("The id of the lesson that teaches it", name)),
})

/** The schema of a scenario's `diagnosis`: what the page asks and shows once the run has ended. */
export const diagnosisShape = record({
  incident: optional(described("The code of a generated incident", name)),
  began: described("The step at which the cause began", name),
  choices: described(
    "The answers to the question of what the cause was",
    list(record({ text: text({ max: 200 }), correct: booleanShape }), { min: 2, max: 10 }),
  ),
  causes: list(cause, { min: 1, max: 3 }),
})

export type Diagnosis = Shaped<typeof diagnosisShape>
