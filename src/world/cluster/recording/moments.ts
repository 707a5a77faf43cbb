import { isObject, whyNotJson, type Json } from "../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { integerShape, text } from "../../../core/base/shape/scalars.ts"
import { list, scalar } from "../../../core/base/shape/shape.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Moment, SavedBranch } from "../../../core/sim/recording.ts"
import { durationMax, momentLimits as limits } from "./limits.ts"

const viewShape = scalar(
  { type: "object" },
  (value) => (isObject(value) && JSON.stringify(value).length <= limits.view ? value : undefined),
  `a mapping of at most ${limits.view} characters`,
)

const momentsShape = list(
  record({
    name: text({ max: limits.name }),
    branch: integerShape(1, Number.MAX_SAFE_INTEGER),
    at: integerShape(0, durationMax),
    notes: optional(text({ max: limits.notes })),
    prediction: optional(
      record({
        question: text({ max: limits.question }),
        choices: list(text({ max: limits.choice }), { max: limits.choices }),
        answer: integerShape(0, limits.choices - 1),
        explanation: text({ max: limits.explanation }),
      }),
    ),
    view: viewShape,
  }),
  { max: limits.count },
)

/** Validates untrusted moments. Each must lie on one of the branches. */
export function readMoments(
  value: unknown,
  branches: readonly Pick<SavedBranch, "id" | "end">[],
): Result<readonly Moment[]> {
  const notJson = whyNotJson(value, "moments", 8)
  if (notJson !== undefined) return refusal(notJson)
  const [problem] = momentsShape.problems(value as Json, "moments")
  if (problem) return refusal(`${problem.path}: ${problem.message}`)
  const moments = momentsShape.parse(value as Json).map((moment) => ({ ...moment, at: moment.at as Micros }))
  for (const [i, { branch, at, prediction }] of moments.entries()) {
    const end = branches.find(({ id }) => id === branch)?.end
    if (end === undefined) return refusal(`moments[${i}].branch: there is no branch ${branch}`)
    if (at > end) return refusal(`moments[${i}].at: is after the end of its branch`)
    if (prediction && prediction.answer >= prediction.choices.length)
      return refusal(`moments[${i}].prediction.answer: there is no choice ${prediction.answer}`)
  }
  return success(moments)
}
