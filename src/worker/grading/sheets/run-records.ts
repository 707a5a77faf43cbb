// The records of a student's runs, as their browser, a backup and a hand-in file hold them.
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { booleanShape, integerShape, text } from "../../../core/base/shape/scalars.ts"
import { dictionary } from "../../../core/base/shape/shape.ts"
import type { RunRecord } from "../../protocol/class-sheet.ts"

const recordsMax = 5_000
const count = integerShape(0, Number.MAX_SAFE_INTEGER)
const wallMillis = integerShape(0, 8_640_000_000_000_000)

const recordShape = record({
  assignment: text({ max: 200 }),
  scenario: text({ max: 500 }),
  draw: text({ max: 2_000 }),
  startedAt: wallMillis,
  number: count,
  inputs: optional(record({ count, hash: text({ max: 100 }), branch: optional(count), endedAt: optional(count) })),
  score: optional(record({ points: count, pointsMax: count, passed: booleanShape })),
  hints: optional(dictionary(count, { name: /^\d{1,3}$/, max: 100 })),
  hintDebt: optional(count),
  endedAt: optional(wallMillis),
  answerSeenAt: optional(wallMillis),
})

const isRecord = (value: Json): boolean =>
  recordShape.problems(value, "").every(({ message }) => message.startsWith("unknown field"))

const entriesIn = (value: unknown): readonly Json[] => (Array.isArray(value) ? value.slice(-recordsMax) : [])

/**
 * Leaves out damaged entries. Their runs are then judged by what their recordings say. The others keep the fields that
 * a later release has added.
 */
export const readRunRecords = (value: unknown): readonly RunRecord[] =>
  entriesIn(value)
    .filter(isRecord)
    .map((entry) => {
      // The grader reads `sawAnswer` from the recording, and an edited log must not override it.
      const { sawAnswer: _sawAnswer, ...fields } = entry as JsonObject
      return fields as unknown as RunRecord
    })

/** The entries that `readRunRecords` leaves out. Another release may be able to read them. */
export const unreadableRunRecords = (value: unknown): readonly Json[] =>
  entriesIn(value).filter((entry) => !isRecord(entry))

/** Of several records of one run, the one that ended first wins, then the one with more inputs, and else the one in the later list. */
export function mergeRunRecords(...lists: readonly (readonly RunRecord[])[]): readonly RunRecord[] {
  const merged = new Map<string, RunRecord>()
  for (const run of lists.flat()) {
    const key = `${run.assignment}/${run.startedAt}`
    const known = merged.get(key) ?? run
    const [end, knownEnd] = [run.endedAt ?? Infinity, known.endedAt ?? Infinity]
    const isFurther = end === knownEnd ? (run.inputs?.count ?? 0) >= (known.inputs?.count ?? 0) : end < knownEnd
    const hints = (known.hints ?? run.hints) && { hints: { ...known.hints, ...run.hints } }
    const answerSeenAt = Math.min(run.answerSeenAt ?? Infinity, known.answerSeenAt ?? Infinity)
    merged.set(key, { ...(isFurther ? run : known), ...hints, ...(answerSeenAt < Infinity && { answerSeenAt }) })
  }
  return [...merged.values()]
}
