// Pairs the students of a class sheet with those of a gradebook. It never guesses between two of them.
import { groupBy } from "../../../../core/base/group.ts"
import { normalizeStudent, sortedWords, withoutAccents } from "../../../../core/base/student-name.ts"
import type { StudentRow } from "../../../protocol/class-sheet.ts"
import type { Gradebook, ListedStudent } from "./formats.ts"

export interface Pair {
  readonly graded: StudentRow
  readonly listed: ListedStudent
}

export interface Matches {
  readonly pairs: readonly Pair[]
  /** Students of the sheet that fit several rows, or that share a row. */
  readonly ambiguous: readonly { readonly graded: StudentRow; readonly candidates: readonly ListedStudent[] }[]
  readonly onlyInSheet: readonly StudentRow[]
  readonly onlyInGradebook: readonly ListedStudent[]
}

/** The strictest comparison that finds anyone decides. */
const comparisons: readonly ((listed: ListedStudent, name: string) => boolean)[] = [
  ({ codes }, name) => codes.some((code) => normalizeStudent(code) === normalizeStudent(name)),
  (listed, name) => sortedWords(normalizeStudent(listed.name)) === sortedWords(normalizeStudent(name)),
  (listed, name) => sortedWords(withoutAccents(listed.name)) === sortedWords(withoutAccents(name)),
]

/** A student types the name in their file, so it is used only if their account does not say who they are. */
function candidatesFor({ student, account }: StudentRow, { platform, students }: Gradebook): readonly ListedStudent[] {
  const own = account?.platform === platform ? account : undefined
  const byId = students.filter(({ accountId }) => own !== undefined && accountId === own.id)
  // Only Moodle gives a student another id in each assignment.
  if (byId.length > 0 || (own?.platform === "Canvas" && !own.isAnonymous)) return byId
  const name = account?.platform === "Moodle" && !account.isAnonymous ? account.name : student
  if (sortedWords(name) === "") return []
  for (const isSame of comparisons) {
    const found = students.filter((listed) => isSame(listed, name))
    if (found.length > 0) return found
  }
  return []
}

export function matchStudents(rows: readonly StudentRow[], gradebook: Gradebook): Matches {
  const all = rows.map((graded) => ({ graded, candidates: candidatesFor(graded, gradebook) }))
  const claims = groupBy(
    all.filter(({ candidates }) => candidates.length === 1),
    ({ candidates }) => String(candidates[0]?.row),
  )
  const pairs = [...claims.values()].flatMap(([only, other]) =>
    only && !other ? only.candidates.map((listed) => ({ graded: only.graded, listed })) : [],
  )
  const [paired, claimed] = [
    new Set(pairs.map(({ graded }) => graded)),
    new Set(all.flatMap(({ candidates }) => candidates)),
  ]
  return {
    pairs,
    ambiguous: all.filter(({ graded, candidates }) => candidates.length > 0 && !paired.has(graded)),
    onlyInSheet: all.flatMap(({ graded, candidates }) => (candidates.length === 0 ? [graded] : [])),
    onlyInGradebook: gradebook.students.filter((listed) => !claimed.has(listed)),
  }
}
