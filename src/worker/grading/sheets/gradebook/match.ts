// Matches the students of a class sheet with those of a gradebook. It never guesses between two of them.
import { groupBy } from "../../../../core/base/group.ts"
import { normalizeStudent, sortedWords, withoutAccents } from "../../../../core/base/student-name.ts"
import type { StudentRow } from "../../../protocol/class-sheet.ts"
import { labelOf } from "../class-sheet.ts"
import { printable } from "../csv.ts"
import type { Gradebook, ListedStudent } from "./formats.ts"

/** The instructor's decision that a student of the sheet is a student of the gradebook. This is a stored format. */
export interface Pairing {
  /** A {@link Match.key}. */
  readonly student: string
  /** One of the row's {@link keysOf}. Unlike its position, that is the same in every export. */
  readonly row: string
  /** The name in that row, to show. */
  readonly name: string
}

export interface Match {
  readonly graded: StudentRow
  /** What a pairing calls this student. */
  readonly key: string
  readonly by: "account" | "pairing" | "name"
  /** The rows that they may be. */
  readonly candidates: readonly ListedStudent[]
  /** The row that gets their points. No other match has it. */
  readonly listed: ListedStudent | undefined
}

type Claim = Omit<Match, "listed">

const plainKey = (key: string): string => normalizeStudent(printable(key))
export const isSameKey = (a: string, b: string): boolean => plainKey(a) === plainKey(b)

const canvasKey = "Canvas ID "

/** What identifies a row in later exports, the most lasting first. Moodle's ids last only for one assignment. */
export function keysOf({ name, accountId, codes }: ListedStudent, { platform }: Gradebook): readonly string[] {
  if (platform === "Canvas") return accountId === undefined ? [] : [canvasKey + accountId]
  return [...codes, name, ...(accountId === undefined ? [] : [`Participant ${accountId}`])]
}

export function rowsWithKey(key: string, gradebook: Gradebook): readonly ListedStudent[] {
  // A spreadsheet removes the leading zeros of a student number.
  const plain = (text: string): string => plainKey(text).replace(/^0+(?=\d+$)/, "")
  const requested = plain(key)
  return gradebook.students.filter((listed) => keysOf(listed, gradebook).map(plain).includes(requested))
}

/** The strictest comparison that finds anyone decides. Each brings a name and a row's texts into one form. */
const comparisons: readonly {
  readonly textsOf: (listed: ListedStudent) => readonly string[]
  readonly formOf: (text: string) => string
}[] = [
  { textsOf: ({ codes }) => codes, formOf: normalizeStudent },
  { textsOf: ({ name }) => [name], formOf: (name) => sortedWords(normalizeStudent(name)) },
  { textsOf: ({ name }) => [name], formOf: (name) => sortedWords(withoutAccents(name)) },
]

type FindRows = (name: string) => readonly ListedStudent[]

/** Returns a function that finds the rows with a name or a code. The page matches a whole class after each choice. */
export function nameIndex({ students }: Gradebook): FindRows {
  const indexes = comparisons.map(({ textsOf, formOf }) => {
    const entries = students.flatMap((listed) =>
      [...new Set(textsOf(listed).map(formOf))].map((form) => ({ form, listed })),
    )
    return { formOf, byForm: groupBy(entries, ({ form }) => form) }
  })
  return (name) => {
    if (sortedWords(name) === "") return []
    const found = indexes.map(({ formOf, byForm }) => byForm.get(formOf(name))).find((entries) => entries)
    return found?.map(({ listed }) => listed) ?? []
  }
}

interface Context {
  readonly gradebook: Gradebook
  readonly rowsWithName: FindRows
  /** By the plain form of their students. */
  readonly pairings: ReadonlyMap<string, Pairing>
}

/** A student types the name in their file, so it is used only if their account does not say who they are. */
function automaticClaim(
  { student, account }: StudentRow,
  { gradebook, rowsWithName }: Context,
): Pick<Claim, "by" | "candidates"> {
  // Only Moodle translates its headings.
  const own = account?.platform === (gradebook.platform ?? "Moodle") ? account : undefined
  const byId = gradebook.students.filter(({ accountId }) => own !== undefined && accountId === own.id)
  // Only Moodle gives a student another id in each assignment.
  if (byId.length > 0 || (own?.platform === "Canvas" && !own.isAnonymous)) return { by: "account", candidates: byId }
  const name = account?.platform === "Moodle" && !account.isAnonymous ? account.name : student
  return { by: "name", candidates: rowsWithName(name) }
}

function claimOf(graded: StudentRow, hasNamesake: boolean, context: Context): Claim {
  const automatic = automaticClaim(graded, context)
  const label = labelOf(graded)
  const withAccount = graded.account ? `${label} #${graded.account.id}` : label
  // A pairing under a name that two people have would apply to the other one in a later week.
  const isNameShared = hasNamesake || (graded.account !== undefined && context.rowsWithName(label).length > 1)
  const key = isNameShared ? withAccount : label
  const pairing = context.pairings.get(plainKey(withAccount)) ?? context.pairings.get(plainKey(key))
  if (!pairing) return { graded, key, ...automatic }
  // If this export lacks the paired row, the student's name must not lead to another.
  const candidates = rowsWithKey(pairing.row, context.gradebook)
  const [ofAccount] = automatic.by === "account" ? automatic.candidates : []
  const isOverruled = ofAccount !== undefined && !candidates.includes(ofAccount)
  return { graded, key: pairing.student, ...(isOverruled ? automatic : { by: "pairing", candidates }) }
}

/** Of several students who claim one row, a pairing decides against a name, but not against an account. */
function winnerOf(claims: readonly Claim[]): Claim | undefined {
  if (claims.length === 1) return claims[0]
  const [only, other] = claims.filter(({ by }) => by !== "name")
  return only?.by === "pairing" && !other ? only : undefined
}

export function matchStudents(
  rows: readonly StudentRow[],
  gradebook: Gradebook,
  pairings: readonly Pairing[],
): readonly Match[] {
  const byLabel = groupBy(rows, (graded) => plainKey(labelOf(graded)))
  const namesakes = new Set([...byLabel.values()].filter(({ length }) => length > 1).flat())
  // A pairing that was made in one platform's gradebook says nothing about the other's.
  const ofPlatform = pairings.filter(({ row }) => row.startsWith(canvasKey) === (gradebook.platform === "Canvas"))
  const context = {
    gradebook,
    rowsWithName: nameIndex(gradebook),
    pairings: new Map(ofPlatform.map((pairing) => [plainKey(pairing.student), pairing])),
  }
  const claims = rows.map((graded) => claimOf(graded, namesakes.has(graded), context))
  const byRow = groupBy(
    claims.filter(({ candidates }) => candidates.length === 1),
    ({ candidates }) => String(candidates[0]?.row),
  )
  const winners = new Set([...byRow.values()].map(winnerOf))
  return claims.map((claim) => ({ ...claim, listed: winners.has(claim) ? claim.candidates[0] : undefined }))
}
