// How an item in index.yaml counts: its weight, its due date and its attempts.
import type { Json } from "../../../core/base/json.ts"
import { optional } from "../../../core/base/shape/record.ts"
import { integerShape, oneOf } from "../../../core/base/shape/scalars.ts"
import { described, scalar } from "../../../core/base/shape/shape.ts"
import type { Assignment, Terms } from "../contract.ts"

const duePattern =
  /^(\d{4})-(\d\d)-(\d\d)(?:[T ]((?:[01]\d|2[0-3]):[0-5]\d(?::[0-5]\d)?) ?(Z|[+-](?:0\d|1[0-4]):[0-5]\d)?)?$/

function readDue(value: Json): string | undefined {
  const [, year, month, day, time, offset = ""] = (typeof value === "string" ? duePattern.exec(value) : null) ?? []
  const days = [31, Number(year) % 4 === 0 ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][Number(month) - 1] ?? 0
  const exists = Number(day) >= 1 && Number(day) <= days
  return exists ? `${year}-${month}-${day}${time ? `T${time}${offset}` : ""}` : undefined
}

const weightMax = 1_000

const weight = scalar(
  { type: "number", minimum: 0, maximum: weightMax },
  (value) => (typeof value === "number" && value >= 0 && value <= weightMax ? value : undefined),
  `a number from 0 to ${weightMax}`,
)
const due = scalar({ type: "string" }, readDue, "a date such as 2027-03-05 or 2027-03-05 17:00 +01:00")

const attemptFields = {
  attempts: optional(
    described("The number of attempts. Further runs are practice. Default: unlimited", integerShape(1, 100)),
  ),
  counts: optional(described("The attempt that counts. Default: `best`", oneOf("best", "first", "last"))),
  debrief: optional(
    described(
      "When the debrief and the solutions open. Default: `after-run`, or `after-last-attempt` with several `attempts`",
      oneOf("after-run", "after-last-attempt", "after-due", "never"),
    ),
  ),
  afterAnswer: optional(
    described(
      "Whether a run counts after the student has seen the answer. Default: `practice`",
      oneOf("practice", "counts"),
    ),
  ),
}

export const termFields = {
  weight: optional(described("The weight of an item in the total. Default 1", weight)),
  due: optional(described("The due date, such as 2027-03-05 or 2027-03-05 17:00 +01:00. It locks nothing", due)),
  ...attemptFields,
}

/** Why an assignment cannot have its terms, if it cannot. */
export function termsProblem(kind: Assignment["kind"], terms: Terms): string | undefined {
  const field = Object.keys(attemptFields).find((name) => name in terms)
  if (kind === "lesson" && field !== undefined)
    return `${field} applies only to drills, incidents and exams: a lesson's task counts in any attempt`
  if (terms.debrief === "after-due" && terms.due === undefined)
    return "debrief: after-due needs a due date on the item or its track"
  if (terms.counts === "first" && (terms.attempts ?? 1) > 1)
    return "counts: first allows one attempt; remove attempts, or write counts: best or last"
  return undefined
}
