// Finds the students and the grade columns in the files that Canvas and Moodle export.
import { refusal, success, type Result } from "../../../../core/base/result.ts"
import type { Account } from "../../../protocol/class-sheet.ts"
import { participantNumber } from "../accounts.ts"
import { isDate, isScale, numberIn, separatorIn, type DecimalSeparator } from "./numbers.ts"
import { isBlank, readTables, type Row, type Table } from "./table.ts"

export interface Heading {
  readonly index: number
  readonly heading: string
}

export interface GradeColumn extends Heading {
  /** What its assignment may be called: the heading without what the platform adds to a name. */
  readonly names: readonly string[]
  /** Undefined if the file does not say. */
  readonly pointsMax: number | undefined
  /** Undefined if the file's grades do not show it. */
  readonly decimalSeparator: DecimalSeparator | undefined
  /** Whether its grades are words, so that it may not take points. */
  readonly hasWords?: boolean
}

export interface ListedStudent {
  /** The index of their row in the table. */
  readonly row: number
  readonly name: string
  /** The id that the names of their submitted files have too. */
  readonly accountId: string | undefined
  /** Email addresses, student numbers and logins. */
  readonly codes: readonly string[]
  readonly isLocked: boolean
}

export interface Gradebook {
  /** Undefined if the headings are not the English ones of either. The instructor then says what each column holds. */
  readonly platform: Account["platform"] | undefined
  readonly table: Table
  /** The index of the header among the table's rows. */
  readonly header: number
  readonly headings: readonly Heading[]
  readonly columns: readonly GradeColumn[]
  readonly students: readonly ListedStudent[]
}

/** The indexes of the columns that identify a student. */
export interface StudentColumns {
  /** Together they hold the full name. */
  readonly names: readonly number[]
  /** Each holds an email address, a student number, a login or Moodle's participant number. */
  readonly ids: readonly number[]
}

const cellsAt = (cells: Row, columns: readonly number[]): Row => columns.flatMap((index) => cells[index]?.trim() || [])

/** A table from one row on, which may be its header. */
class Sheet {
  readonly table: Table
  readonly header: number
  readonly headings: readonly Heading[]
  #body: readonly { readonly row: number; readonly cells: Row }[] | undefined

  constructor(table: Table, header: number) {
    this.table = table
    this.header = header
    this.headings = (table.rows[header] ?? []).flatMap((cell, index) =>
      isBlank(cell) ? [] : [{ index, heading: cell.trim() }],
    )
  }

  /** The rows below the header that are not empty. */
  get body(): readonly { readonly row: number; readonly cells: Row }[] {
    return (this.#body ??= this.table.rows
      .map((cells, row) => ({ row, cells: cells.map((cell) => cell.trim()) }))
      .filter(({ row, cells }) => row > this.header && !cells.every(isBlank)))
  }

  /** The index of the first column with one of these headings, or -1. */
  column(...names: readonly string[]): number {
    const plain = (text: string): string => text.toLowerCase().replaceAll(/[\s_-]/g, "")
    return this.headings.find(({ heading }) => names.some((name) => plain(name) === plain(heading)))?.index ?? -1
  }

  /** The decimal separator in the columns whose headings pass a test. A comment such as "2,3" must not decide it. */
  separator(hasGrades: (heading: Heading) => boolean): DecimalSeparator | undefined {
    const columns = this.headings.filter(hasGrades).map(({ index }) => index)
    return separatorIn(this.body.flatMap(({ cells }) => cellsAt(cells, columns)))
  }

  /** Each row as a student. */
  students(
    nameColumns: readonly number[],
    codeHeadings: readonly string[],
  ): readonly (ListedStudent & { cells: Row })[] {
    const codeColumns = codeHeadings.map((heading) => this.column(heading))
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

/** Rows without an id hold the posting policies and the points possible. Assignments have their id in brackets. */
function canvas(sheet: Sheet): Layout | undefined {
  const id = sheet.column("ID")
  const whole = sheet.column("Student")
  const names = whole < 0 ? [sheet.column("FirstName"), sheet.column("LastName")] : [whole]
  if (id < 0 || names.includes(-1) || sheet.column("Section", "SIS Login ID") < 0) return undefined
  const possible = sheet.body.find(({ cells }) => cells.some((cell) => /^points possible$/i.test(cell)))
  const decimalSeparator = sheet.separator(({ heading }) => / \(\d+\)$|(Current|Final) (Score|Points)/.test(heading))
  const columns = sheet.headings.flatMap(({ index, heading }) => {
    const name = /^(.+) \(\d+\)$/s.exec(heading)?.[1]
    const points = possible?.cells[index] ?? ""
    // Canvas translates "(read only)", but none of its headings.
    const isReadOnly = /read only|^\(.*\)$/i.test(points)
    if (name === undefined || isReadOnly) return []
    return [{ index, heading, names: [name], pointsMax: numberIn(points, decimalSeparator), decimalSeparator }]
  })
  const students = sheet
    .students(names, ["SIS User ID", "SIS Login ID", "Integration ID"])
    .filter(({ row, name }) => name !== "" && row !== possible?.row)
    .map(({ cells, ...student }) => ({ ...student, accountId: cells[id]?.replace(/[.,]00?$/, "") || undefined }))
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
  const decimalSeparator = sheet.separator(({ index }) => index === grade || index === max)
  const [pointsMax] = sheet.body.flatMap(({ cells }) => numberIn(cells[max] ?? "", decimalSeparator) ?? [])
  const columns = sheet.headings
    .filter(({ index }) => index === grade)
    .map((column) => ({ ...column, names: [column.heading], pointsMax, decimalSeparator }))
  // An assignment that is graded on a scale takes words.
  return { platform: "Moodle", columns: sheet.column("Scale") < 0 ? columns : [], students }
}

/**
 * Splits a heading of Moodle's export in any language, such as "Assignment: Labs (Real)". A grade item that is no
 * activity has nothing before its name, so a colon may also be part of the name.
 */
function moodleHeading(heading: string): { readonly names: readonly string[]; readonly display: string | undefined } {
  const [, name = heading, display] = /^(.*\S)\s*[(（]([^()（）]+)[)）]$/s.exec(heading) ?? []
  return { names: [name.replace(/^[^:：]+[:：]\s*/, ""), name], display: display?.toLowerCase() }
}

/** The export of the whole gradebook. It has no maximum grades, and only the "Real" values can be imported again. */
function moodleExport(sheet: Sheet): Layout | undefined {
  const names = [sheet.column("First name"), sheet.column("Last name", "Surname")]
  const hasGrades = sheet.headings.some(({ heading }) => /\((Real|Percentage|Letter)\)$/i.test(heading))
  if (names.includes(-1) || !hasGrades) return undefined
  const isReal = ({ heading }: Heading): boolean => moodleHeading(heading).display === "real"
  const isComputed = (heading: string): boolean =>
    /^[^:]* total \(Real\)$/i.test(heading) && !/^Orrery total/i.test(heading)
  const decimalSeparator = sheet.separator(isReal)
  const columns = sheet.headings
    .filter((column) => isReal(column) && !isComputed(column.heading))
    .map((column) => ({
      ...column,
      hasWords: isScale(sheet.body.flatMap(({ cells }) => cellsAt(cells, [column.index]))),
      names: moodleHeading(column.heading).names,
      pointsMax: undefined,
      decimalSeparator,
    }))
  const students = sheet.students(names, moodleCodes).map(({ cells: _cells, ...student }) => student)
  return { platform: "Moodle", columns, students }
}

/**
 * A file with other headings. Any column may be the one for a grade. Columns that end in the same word in brackets,
 * such as "(Punktwert)", hold the same kind of value, so they show the number format together.
 */
function otherHeadings(sheet: Sheet): Layout {
  const kindOf = ({ index, heading }: Heading): string | number => moodleHeading(heading).display ?? index
  const kinds = [...new Set(sheet.headings.map(kindOf))]
  const separators = new Map(kinds.map((kind) => [kind, sheet.separator((column) => kindOf(column) === kind)]))
  const columns = sheet.headings.map((column) => ({
    ...column,
    names: moodleHeading(column.heading).names,
    pointsMax: undefined,
    decimalSeparator: separators.get(kindOf(column)),
  }))
  const students = sheet.students([], []).map(({ cells: _cells, ...student }) => student)
  return { platform: undefined, columns, students }
}

/** A spreadsheet may have a title or a line such as "sep=;" above the header. */
const headerRowsMax = 10

export function readGradebook(bytes: Uint8Array): Result<Gradebook> {
  const tables = readTables(bytes)
  if (!tables.ok) return tables
  const sheets = tables.value.flatMap((table) =>
    table.rows.slice(0, headerRowsMax).map((_, header) => new Sheet(table, header)),
  )
  for (const sheet of sheets) {
    const layout = canvas(sheet) ?? moodleWorksheet(sheet) ?? moodleExport(sheet)
    if (layout) return gradebookOf(sheet, layout)
  }
  // A header has a text in every cell, so the right delimiter and row give the most headings.
  const [widest] = sheets.toSorted((a, b) => b.headings.length - a.headings.length)
  if (widest && widest.headings.length > 1 && widest.body.length > 0) return gradebookOf(widest, otherHeadings(widest))
  return refusal("it is not a gradebook, which has a row of headings and a row for each student; export one as CSV")
}

function gradebookOf({ table, header, headings, body }: Sheet, layout: Layout): Result<Gradebook> {
  const width = table.rows[header]?.length
  const shifted = body.find(({ cells }) => !cells.slice(width).every(isBlank))
  if (shifted) return refusal(`row ${shifted.row + 1} has more cells than the header; export the gradebook again`)
  if (layout.columns.length === 0) {
    const how = layout.platform === "Moodle" ? " with Real grades" : ""
    return refusal(
      `it has no column for points; create the assignment in ${layout.platform}, and export it again${how}`,
    )
  }
  // Canvas would import "01.05.27" as 105.27 points.
  for (const { index, heading } of layout.platform ? layout.columns : []) {
    const damaged = body.find(({ cells }) => isDate(cells[index] ?? ""))
    if (damaged)
      return refusal(
        `row ${damaged.row + 1} has "${damaged.cells[index]}" under "${heading}", so a spreadsheet has turned a grade into a date; use the file as it was exported`,
      )
  }
  return success({ ...layout, table, header, headings })
}

/** The gradebook with its students identified by the columns that the instructor has named. */
export function withStudentColumns(gradebook: Gradebook, { names, ids }: StudentColumns): Gradebook {
  const students = gradebook.students.map((student) => {
    const cells = gradebook.table.rows[student.row] ?? []
    const ownIds = cellsAt(cells, ids)
    const [participant] = ownIds.flatMap((id) => participantNumber(id) ?? [])
    return {
      ...student,
      name: cellsAt(cells, names).join(" ") || student.name || (ownIds[0] ?? ""),
      accountId: student.accountId ?? participant,
      codes: [...student.codes, ...ownIds.filter((id) => participantNumber(id) === undefined)],
    }
  })
  const columns = gradebook.columns.filter(({ index }) => !names.includes(index) && !ids.includes(index))
  return { ...gradebook, columns, students: students.filter(({ name }) => name !== "") }
}
