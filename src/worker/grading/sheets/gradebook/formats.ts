// Finds the students and the grade columns in the files that Canvas and Moodle export.
import { refusal, success, type Result } from "../../../../core/base/result.ts"
import type { Account } from "../../../protocol/class-sheet.ts"
import { readTables, type Row, type Table } from "./table.ts"

export interface GradeColumn {
  readonly index: number
  readonly heading: string
  /** The heading without what the platform adds to an assignment's name. */
  readonly name: string
  /** Undefined if the file does not say. */
  readonly pointsMax: number | undefined
}

export interface ListedStudent {
  /** The index of their row in the table. */
  readonly row: number
  readonly name: string
  /** The id that the names of their submitted files have too. */
  readonly accountId: string | undefined
  /** Logins, email addresses and student numbers. */
  readonly codes: readonly string[]
  readonly isLocked: boolean
}

export interface Gradebook {
  readonly platform: Account["platform"]
  readonly table: Table
  readonly columns: readonly GradeColumn[]
  readonly students: readonly ListedStudent[]
  readonly hasDecimalComma: boolean
}

/** A table from one row on, which may be its header. */
class Sheet {
  readonly headings: Row
  /** The rows below the header that are not empty. */
  readonly body: readonly { readonly row: number; readonly cells: Row }[]

  constructor({ rows }: Table, header: number) {
    const trimmed = rows.map((cells, row) => ({ row, cells: cells.map((cell) => cell.trim()) }))
    this.headings = trimmed[header]?.cells ?? []
    this.body = trimmed.slice(header + 1).filter(({ cells }) => cells.some((cell) => cell !== ""))
  }

  /** The index of the first column with one of these headings, or -1. */
  column(...names: readonly string[]): number {
    const plain = (text: string): string => text.toLowerCase().replaceAll(/[\s_-]/g, "")
    return this.headings.findIndex((heading) => names.some((name) => plain(name) === plain(heading)))
  }

  /** Each row as a student. */
  students(
    nameColumns: readonly number[],
    codeHeadings: readonly string[],
  ): readonly (ListedStudent & { cells: Row })[] {
    const codeColumns = codeHeadings.map((heading) => this.column(heading))
    const cellsAt = (cells: Row, columns: readonly number[]): Row => columns.flatMap((index) => cells[index] || [])
    return this.body.map(({ row, cells }) => ({
      row,
      cells,
      name: cellsAt(cells, nameColumns).join(" "),
      accountId: undefined,
      codes: cellsAt(cells, codeColumns),
      isLocked: false,
    }))
  }
}

type Layout = Pick<Gradebook, "platform" | "columns" | "students">

/** A number as the platforms write it, with a point or a comma before its decimal places. */
export function numberIn(cell = ""): number | undefined {
  const [, whole, fraction = "0"] = /^(\d+|\d{1,3}(?:[.,\s']\d{3})+)(?:[.,](\d+))?$/.exec(cell.trim()) ?? []
  return whole === undefined ? undefined : Number(`${whole.replaceAll(/\D/g, "")}.${fraction}`)
}

/** Rows without an id hold the posting policies and the points possible. Assignments have their id in brackets. */
function canvas(sheet: Sheet): Layout | undefined {
  const id = sheet.column("ID")
  const whole = sheet.column("Student")
  const names = whole < 0 ? [sheet.column("FirstName"), sheet.column("LastName")] : [whole]
  if (id < 0 || names.includes(-1) || sheet.column("Section", "SIS Login ID") < 0) return undefined
  const possible = sheet.body.find(({ cells }) => cells.some((cell) => /^points possible$/i.test(cell)))
  const columns = sheet.headings.flatMap((heading, index) => {
    const name = /^(.+) \(\d+\)$/s.exec(heading)?.[1]
    const points = possible?.cells[index]
    const isReadOnly = /read only/i.test(points ?? "")
    return name === undefined || isReadOnly ? [] : [{ index, heading, name, pointsMax: numberIn(points) }]
  })
  const students = sheet
    .students(names, ["SIS User ID", "SIS Login ID", "Integration ID"])
    .filter(({ row, name }) => name !== "" && row !== possible?.row)
    .map(({ cells, ...student }) => ({ ...student, accountId: cells[id]?.replace(/\.0+$/, "") || undefined }))
  return { platform: "Canvas", columns, students }
}

const moodleCodes = ["Email address", "ID number", "Username"]

/** The grading worksheet of one assignment. With anonymous submissions it has no names. */
function moodleWorksheet(sheet: Sheet): Layout | undefined {
  const [id, grade] = [sheet.column("Identifier"), sheet.column("Grade")]
  if (id < 0 || grade < 0) return undefined
  const [max, isEditable] = [sheet.column("Maximum grade"), sheet.column("Grade can be changed")]
  const students = sheet.students([sheet.column("Full name")], moodleCodes).map(({ cells, name, ...student }) => ({
    ...student,
    name: name || (cells[id] ?? ""),
    accountId: /\d+$/.exec(cells[id] ?? "")?.[0],
    isLocked: /^no$/i.test(cells[isEditable] ?? ""),
  }))
  const heading = sheet.headings[grade] ?? ""
  const [pointsMax] = sheet.body.flatMap(({ cells }) => numberIn(cells[max]) ?? [])
  const column = { index: grade, heading, name: heading, pointsMax }
  // An assignment that is graded on a scale takes words.
  return { platform: "Moodle", columns: sheet.column("Scale") < 0 ? [column] : [], students }
}

/** The export of the whole gradebook. It has no maximum grades, and only the "Real" values can be imported again. */
function moodleExport(sheet: Sheet): Layout | undefined {
  const names = [sheet.column("First name"), sheet.column("Last name", "Surname")]
  if (names.includes(-1)) return undefined
  const columns = sheet.headings.flatMap((heading, index) => {
    const name = /^(?:[^:]+: )?(.+) \(Real\)$/is.exec(heading)?.[1]
    const isComputed = /^[^:]* total \(Real\)$/i.test(heading) && !/^Orrery total/i.test(heading)
    return name === undefined || isComputed ? [] : [{ index, heading, name, pointsMax: undefined }]
  })
  const students = sheet.students(names, moodleCodes).map(({ cells: _cells, ...student }) => student)
  return { platform: "Moodle", columns, students }
}

/** A spreadsheet may have a title above the header. */
const headerRowsMax = 10

export function readGradebook(bytes: Uint8Array): Result<Gradebook> {
  const tables = readTables(bytes)
  if (!tables.ok) return tables
  for (const table of tables.value)
    for (const header of table.rows.slice(0, headerRowsMax).keys()) {
      const sheet = new Sheet(table, header)
      const layout = canvas(sheet) ?? moodleWorksheet(sheet) ?? moodleExport(sheet)
      if (layout) return gradebookOf(table, sheet, layout)
    }
  return refusal(
    "it is not a gradebook of Canvas or Moodle in English. Its header must have Student, ID and Section; or First name and Last name; or Identifier and Grade",
  )
}

function gradebookOf(table: Table, { headings, body }: Sheet, layout: Layout): Result<Gradebook> {
  const shifted = body.find(({ cells }) => cells.slice(headings.length).some((cell) => cell !== ""))
  if (shifted) return refusal(`row ${shifted.row + 1} has more cells than the header; export the gradebook again`)
  if (layout.columns.length === 0)
    return refusal(`it has no column for points; create the assignment in ${layout.platform}, and export it again`)
  const hasDecimalComma = body.some(({ cells }) => cells.some((cell) => /^\d+,\d{1,2}$/.test(cell)))
  return success({ ...layout, table, hasDecimalComma })
}
