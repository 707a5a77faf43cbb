// Writes the points of a class sheet into a gradebook.
import { shareOf } from "../../../../teaching/lessons/standing.ts"
import type { ClassSheet, StudentRow } from "../../../protocol/class-sheet.ts"
import { isFlagged } from "../class-report.ts"
import { labelOf } from "../class-sheet.ts"
import { isUngraded } from "../ungraded.ts"
import { totalSource } from "./columns.ts"
import type { Gradebook, GradeColumn, ListedStudent } from "./formats.ts"
import { importable } from "./importable.ts"
import { matchStudents, type Match, type Pairing } from "./match.ts"
import { numberIn } from "./numbers.ts"
import { writeTable } from "./table.ts"

/** What goes into one column, as a share of `pointsMax`. */
export interface Target {
  readonly source: string
  readonly column: GradeColumn
  readonly pointsMax: number
}

export const reportParts = [
  "onlyInSheet",
  "ambiguous",
  "onlyInGradebook",
  "replaced",
  "kept",
  "ungraded",
  "flagged",
  "importing",
] as const

export interface FilledGradebook {
  readonly text: string
  /** The number of grades that were written, and of the students who got them. */
  readonly grades: number
  readonly students: number
  readonly matches: readonly Match[]
  /** What the instructor should check before importing it. */
  readonly report: Readonly<Record<(typeof reportParts)[number], readonly string[]>>
}

export const filledNameOf = (file: string): string => `${file.replace(/\.(csv|tsv|txt)$/i, "")}-filled.csv`

/** Undefined for work that was not handed in, which may not be due yet, and for work that could not be graded. */
function shareFor({ work, total }: StudentRow, source: string): number | undefined {
  if (source === totalSource) return total === null ? undefined : total / 100
  const own = work.find(({ assignment }) => assignment === source)
  return own && shareOf(own)
}

/** Canvas marks a student who is excused, or who does not have the assignment. */
const isExempt = (cell: string): boolean => /^(EX|N\/A)$/i.test(cell)

export function fillGradebook(
  gradebook: Gradebook,
  sheet: ClassSheet,
  targets: readonly Target[],
  pairings: readonly Pairing[],
): FilledGradebook {
  const matches = matchStudents(sheet.students, gradebook, pairings)
  const rows = gradebook.table.rows.map((row) => [...row])
  const [replaced, kept, ungraded]: [string[], string[], string[]] = [[], [], []]
  const written: StudentRow[] = []
  for (const { graded, listed } of matches)
    for (const { source, column, pointsMax } of targets) {
      const [cells, share] = [listed && rows[listed.row], shareFor(graded, source)]
      if (!listed || !cells) continue
      const place = `${listed.name}, ${column.heading}`
      if (source === totalSource ? graded.total === null : isUngraded(graded, source)) ungraded.push(place)
      if (share === undefined) continue
      const before = cells[column.index]?.trim() ?? ""
      const points = Math.round(share * pointsMax * 100) / 100
      // Both platforms read a point in every language, so it is safe where the file's grades do not decide.
      const grade = points.toFixed(2).replace(".", column.decimalSeparator ?? ".")
      if (listed.isLocked || isExempt(before)) {
        kept.push(`${place}: ${listed.isLocked ? "locked" : before}, instead of ${grade}`)
        continue
      }
      if (!["", "-"].includes(before) && numberIn(before, column.decimalSeparator) !== points)
        replaced.push(`${place}: ${before} becomes ${grade}`)
      while (cells.length < column.index) cells.push("")
      cells[column.index] = grade
      written.push(graded)
    }
  const students = [...new Set(written)]
  const { table, notes } = importable(gradebook, rows)
  const flagged = students.filter(isFlagged).map(labelOf)
  return {
    text: writeTable(table),
    grades: written.length,
    students: students.length,
    matches,
    report: { ...unmatched(matches, gradebook), replaced, kept, ungraded, flagged, importing: notes },
  }
}

function unmatched(
  matches: readonly Match[],
  { students }: Gradebook,
): Pick<FilledGradebook["report"], "onlyInSheet" | "ambiguous" | "onlyInGradebook"> {
  const described = ({ name, row }: ListedStudent): string => `${name} (row ${row + 1})`
  const claimed = new Set(matches.flatMap(({ candidates }) => candidates))
  return {
    onlyInSheet: matches
      .filter(({ candidates }) => candidates.length === 0)
      .map(({ key, by }) => (by === "pairing" ? `${key}: paired with a row that this file lacks` : key)),
    ambiguous: matches
      .filter(({ candidates, listed }) => candidates.length > 0 && !listed)
      .map(({ key, candidates }) => `${key}: ${candidates.map(described).join(" or ")}`),
    onlyInGradebook: students.filter((listed) => !claimed.has(listed)).map(described),
  }
}
