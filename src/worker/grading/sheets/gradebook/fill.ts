// Writes the points of a class sheet into a gradebook.
import { normalizeStudent } from "../../../../core/base/student-name.ts"
import { shareOf } from "../../../../teaching/lessons/standing.ts"
import type { ClassSheet, Column, StudentRow } from "../../../protocol/class-sheet.ts"
import { isFlagged } from "../class-report.ts"
import { labelOf } from "../class-sheet.ts"
import { numberIn, type Gradebook, type GradeColumn, type ListedStudent } from "./formats.ts"
import { matchStudents, type Matches } from "./match.ts"
import { writeTable } from "./table.ts"

/** Stands for the weighted total where an assignment's id is expected. No id has a capital letter. */
export const totalSource = "TOTAL"

/** What goes into one column, as a share of `pointsMax`. */
export interface Target {
  readonly source: string
  readonly column: GradeColumn
  readonly pointsMax: number
}

export const reportParts = ["onlyInSheet", "ambiguous", "onlyInGradebook", "replaced", "kept", "flagged"] as const

export interface FilledGradebook {
  readonly text: string
  /** The number of grades that were written, and of the students who got them. */
  readonly grades: number
  readonly students: number
  /** What the instructor should check before importing it. */
  readonly report: Readonly<Record<(typeof reportParts)[number], readonly string[]>>
}

/** The assignment whose id or title a column has, or the total for a column named "Orrery total". */
export function sourceByName({ name }: GradeColumn, assignments: readonly Column[]): string | undefined {
  const isName = (text: string): boolean => normalizeStudent(text) === normalizeStudent(name)
  if (isName("Orrery total")) return totalSource
  const [only, other] = assignments.filter(({ id, title }) => isName(id) || isName(title))
  return other ? undefined : only?.id
}

export const filledNameOf = (file: string): string => `${file.replace(/\.(csv|tsv|txt)$/i, "")}-filled.csv`

/** Undefined for work that was not handed in, which may not be due yet. */
function shareFor({ work, total }: StudentRow, source: string): number | undefined {
  if (source === totalSource) return work.length > 0 ? total / 100 : undefined
  const own = work.find(({ assignment }) => assignment === source)
  return own && shareOf(own)
}

/** Canvas marks a student who is excused, or who does not have the assignment. */
const isExempt = (cell: string): boolean => /^(EX|N\/A)$/i.test(cell)

export function fillGradebook(gradebook: Gradebook, sheet: ClassSheet, targets: readonly Target[]): FilledGradebook {
  const matches = matchStudents(sheet.students, gradebook)
  const rows = gradebook.table.rows.map((row) => [...row])
  const [replaced, kept]: [string[], string[]] = [[], []]
  const written: StudentRow[] = []
  for (const { graded, listed } of matches.pairs)
    for (const { source, column, pointsMax } of targets) {
      const [cells, share] = [rows[listed.row], shareFor(graded, source)]
      if (!cells || share === undefined) continue
      const before = cells[column.index]?.trim() ?? ""
      const points = Math.round(share * pointsMax * 100) / 100
      const grade = points.toFixed(2).replace(".", gradebook.hasDecimalComma ? "," : ".")
      const place = `${listed.name}, ${column.heading}`
      if (listed.isLocked || isExempt(before)) {
        kept.push(`${place}: ${listed.isLocked ? "locked" : before}, instead of ${grade}`)
        continue
      }
      if (!["", "-"].includes(before) && numberIn(before) !== points)
        replaced.push(`${place}: ${before} becomes ${grade}`)
      while (cells.length < column.index) cells.push("")
      cells[column.index] = grade
      written.push(graded)
    }
  const students = [...new Set(written)]
  return {
    text: writeTable({ ...gradebook.table, rows }),
    grades: written.length,
    students: students.length,
    report: { ...unmatched(matches), replaced, kept, flagged: students.filter(isFlagged).map(labelOf) },
  }
}

function unmatched({
  onlyInSheet,
  ambiguous,
  onlyInGradebook,
}: Matches): Pick<FilledGradebook["report"], "onlyInSheet" | "ambiguous" | "onlyInGradebook"> {
  const described = ({ name, row }: ListedStudent): string => `${name} (row ${row + 1})`
  return {
    onlyInSheet: onlyInSheet.map(labelOf),
    ambiguous: ambiguous.map(
      ({ graded, candidates }) => `${labelOf(graded)}: ${candidates.map(described).join(" or ")}`,
    ),
    onlyInGradebook: onlyInGradebook.map(described),
  }
}
