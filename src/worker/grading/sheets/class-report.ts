// A class sheet as CSV and JSON.
import type { ClassSheet, Column, StudentRow, VerifiedWork } from "../../protocol/class-sheet.ts"
import { toCsv, type Cell } from "./csv.ts"
import { diagnosedCell, selfReportedCells, selfReportedColumns } from "./result-sheet.ts"
import { isUngraded } from "./ungraded.ts"

export const workOf = ({ work }: StudentRow, { id }: Column): VerifiedWork | undefined =>
  work.find(({ assignment }) => assignment === id)

/** A student's flags or notes, each with the assignment that it is about. */
export const remarksOf = (row: StudentRow, type: "flags" | "notes"): readonly string[] => [
  ...row[type],
  ...row.work.flatMap((work) => work[type].map((text) => `${work.assignment}: ${text}`)),
]

export const isFlagged = (row: StudentRow): boolean => remarksOf(row, "flags").length > 0

/** Whether no work matches an assignment, which suggests that the wrong course was used. */
export const hasNoWork = ({ students }: ClassSheet): boolean =>
  students.length > 0 &&
  students.every(({ work, attemptsWithoutRun, ungraded }) => work.length === 0 && !attemptsWithoutRun && !ungraded)

export const passedCount = ({ work }: StudentRow): number => work.filter(({ passed }) => passed).length

/** Programs read the released columns, so these follow them, and only for assignments that have a value. */
const laterFields: Readonly<Record<string, (work: VerifiedWork | undefined) => Cell>> = {
  diagnosed: diagnosedCell,
  timeFactor: (work) => work?.timeFactor ?? "",
}

/** One row for each student and each unreadable file. Work that was not handed in or not graded has empty cells, not zeros. */
export function classCsv({ assignments, students, unreadable }: ClassSheet): string {
  const groups = assignments.map((column) => ({
    column,
    fields: ["points", "pointsMax", "status", ...(column.kind === "exam" ? selfReportedColumns : [])],
  }))
  const workColumns = groups.flatMap(({ column, fields }) => fields.map((field) => `${column.id}:${field}`))
  const later = Object.entries(laterFields)
    .flatMap(([field, cellOf]) =>
      assignments.map((column) => ({
        name: `${column.id}:${field}`,
        cells: students.map((row) => cellOf(workOf(row, column))),
      })),
    )
    .filter(({ cells }) => cells.some((cell) => cell !== ""))
  const rows = students.map((row, i): readonly Cell[] => [
    row.student,
    row.account?.name ?? "",
    row.account?.id ?? "",
    isFlagged(row) ? "flagged" : "ok",
    passedCount(row),
    ...groups.flatMap(({ column, fields }) => cellsOf(row, column).slice(0, fields.length)),
    remarksOf(row, "flags").join("; "),
    remarksOf(row, "notes").join("; "),
    row.total ?? "",
    ...later.map(({ cells }) => cells[i] ?? ""),
  ])
  const blank = ["passed", ...workColumns].map(() => "")
  const errors = unreadable.map(({ file, error }) => [
    "",
    "",
    "",
    "error",
    ...blank,
    `${file}: ${error}`,
    "",
    "",
    ...later.map(() => ""),
  ])
  const header = ["student", "account", "accountId", "status", "passed", ...workColumns, "flags", "notes", "total"]
  return toCsv([[...header, ...later.map(({ name }) => name)], ...rows, ...errors])
}

function cellsOf(row: StudentRow, column: Column): readonly Cell[] {
  const work = workOf(row, column)
  if (!work) return ["", "", isUngraded(row, column.id) ? "not graded" : "", ...selfReportedCells(undefined)]
  const status = work.flags.length > 0 ? "flagged" : work.passed ? "passed" : "not passed"
  return [work.points, work.pointsMax, status, ...selfReportedCells(work.selfReported)]
}

/** The sheet without its recordings. */
export function classJson(sheet: ClassSheet): string {
  const students = sheet.students.map((row) => ({
    ...row,
    work: row.work.map(({ run: _run, fingerprints: _fingerprints, ...work }) => work),
  }))
  return JSON.stringify({ ...sheet, students }, null, 2)
}
