// Pairs a student with a row of the gradebook by hand. The page and the command line each store the list of pairings.
import { isObject } from "../../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../../core/base/result.ts"
import { sortedWords, withoutAccents } from "../../../../core/base/student-name.ts"
import type { StudentRow } from "../../../protocol/class-sheet.ts"
import { labelOf } from "../class-sheet.ts"
import type { Gradebook, ListedStudent } from "./formats.ts"
import { isSameKey, keysOf, matchStudents, rowsWithKey, type Match, type Pairing } from "./match.ts"

const isPairing = (value: unknown): value is Pairing =>
  isObject(value) && ["student", "row", "name"].every((field) => typeof value[field] === "string")

/** Undefined if the stored value is not a list of pairings. Fields that a later release adds are kept. */
export const readPairings = (stored: unknown): readonly Pairing[] | undefined =>
  Array.isArray(stored) && stored.every(isPairing) ? stored : undefined

/** "Lee, Sam (Canvas ID 12)" */
export const describeRow = ({ name, row }: Pick<Pairing, "name" | "row">): string =>
  name === row ? name : `${name} (${row})`

/** The most lasting key that only this row has. */
export const uniqueKeyOf = (listed: ListedStudent, gradebook: Gradebook): string | undefined =>
  keysOf(listed, gradebook).find((key) => rowsWithKey(key, gradebook).length === 1)

/** The rows that get nobody's points. */
export function freeRows(matches: readonly Match[], { students }: Gradebook): readonly ListedStudent[] {
  const taken = new Set(matches.map(({ listed }) => listed))
  return students.filter((listed) => !taken.has(listed))
}

const wordsOf = (name: string): readonly string[] => sortedWords(withoutAccents(name)).split(" ")

/** Those of the rows to offer first: the student's candidates, or else the names that share most words with theirs. */
export function likelyRows({ graded, candidates }: Match, rows: readonly ListedStudent[]): readonly ListedStudent[] {
  if (candidates.length > 0) return rows.filter((listed) => candidates.includes(listed))
  const words = new Set(wordsOf(labelOf(graded)))
  const shared = rows.map(({ name }) => wordsOf(name).filter((word) => words.has(word)).length)
  const most = shared.reduce((a, b) => Math.max(a, b), 1)
  return rows.filter((_, i) => shared[i] === most)
}

export const withoutPairing = (pairings: readonly Pairing[], student: string): readonly Pairing[] =>
  pairings.filter((each) => !isSameKey(each.student, student))

/**
 * The pairings with one more, for the student with this {@link Match.key}. It replaces their earlier one, and that of
 * anyone who had the row but is not on this sheet, such as the same student under another name.
 */
export function withPairing(
  pairings: readonly Pairing[],
  student: string,
  listed: ListedStudent,
  gradebook: Gradebook,
  sheet: readonly StudentRow[],
): Result<readonly Pairing[]> {
  const row = uniqueKeyOf(listed, gradebook)
  if (row === undefined)
    return refusal(`the row of ${listed.name} has no id or email address of its own; export a gradebook that has them`)
  const rival = matchStudents(sheet, gradebook, pairings).find(
    ({ key, by, candidates, listed: own }) =>
      !isSameKey(key, student) && (own === listed || (by !== "name" && candidates.includes(listed))),
  )
  if (rival) {
    const advice = rival.by === "pairing" ? "undo that pairing first" : "choose another row"
    return refusal(`the row of ${listed.name} already belongs to the work of ${rival.key}; ${advice}`)
  }
  const others = withoutPairing(pairings, student).filter((each) => !rowsWithKey(each.row, gradebook).includes(listed))
  const next = [...others, { student, row, name: listed.name }]
  const outcome = matchStudents(sheet, gradebook, next).find(({ key }) => isSameKey(key, student))
  if (outcome?.listed === listed) return success(next)
  return refusal(
    outcome?.by === "account"
      ? `${student} handed in from the account of ${outcome.candidates[0]?.name}, so that row gets their points`
      : `several hand-ins are named ${student}; enter their grades by hand`,
  )
}
