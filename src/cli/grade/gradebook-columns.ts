// The flags of `orrery grade` that choose a gradebook's columns. Each refusal says which flags to add.
import { groupBy } from "../../core/base/group.ts"
import { normalizeStudent } from "../../core/base/student-name.ts"
import { participantNumber } from "../../worker/grading/sheets/accounts.ts"
import { fitColumns, totalSource, type Fit } from "../../worker/grading/sheets/gradebook/columns.ts"
import type { Target } from "../../worker/grading/sheets/gradebook/fill.ts"
import {
  withStudentColumns,
  type Gradebook,
  type GradeColumn,
  type Heading,
} from "../../worker/grading/sheets/gradebook/formats.ts"
import type { Column } from "../../worker/protocol/class-sheet.ts"
import { CliError } from "../errors.ts"
import { flagText, printableLines } from "./output.ts"

export interface ColumnFlags {
  readonly column?: readonly string[] | undefined
  readonly "name-column"?: readonly string[] | undefined
  readonly "id-column"?: readonly string[] | undefined
  readonly "out-of"?: readonly string[] | undefined
}

const refusal = (...lines: readonly string[]): CliError => new CliError(printableLines(lines))
const indented = (line: string): string => `  ${line}`

/** How a flag names a column: by its heading or, if that is shared or hard to type, by its position. */
function referenceTo({ index, heading }: Heading, { headings }: Gradebook): string {
  const isShared = headings.filter((each) => normalizeStudent(each.heading) === normalizeStudent(heading)).length > 1
  return isShared || /\p{Cc}|^#\d+$/u.test(heading) ? `#${index + 1}` : heading
}

const listOf = (columns: readonly Heading[]): readonly string[] =>
  columns.map(({ index, heading }) => `  #${index + 1} ${heading}`)

const columnFlag = (source: string, column: Heading, gradebook: Gradebook): string =>
  flagText("column", `${source}=${referenceTo(column, gradebook)}`)

/** Finds a column by its position, by its whole heading, or else by its assignment's name. */
function findColumn<Each extends Heading & { readonly names?: readonly string[] }>(
  flag: string,
  requested: string,
  columns: readonly Each[],
  flagFor: (column: Each) => string,
): Each {
  const isRequested = (text: string): boolean => normalizeStudent(text) === normalizeStudent(requested)
  const found = [
    columns.filter(({ index }) => isRequested(`#${index + 1}`)),
    columns.filter(({ heading }) => isRequested(heading)),
    columns.filter(({ names = [] }) => names.some(isRequested)),
  ].find(({ length }) => length > 0)
  const [column, other] = found ?? []
  if (column && !other) return column
  const problem = `${flag}: ${found ? "several columns are" : "no column is"} named "${requested}". Use one of these:`
  throw refusal(problem, ...(found ?? columns).map(flagFor).map(indented))
}

/** Applies `--name-column` and `--id-column`, which a file needs if Orrery does not know its headings. */
export function withNamedStudents(
  file: string,
  gradebook: Gradebook,
  flags: ColumnFlags,
  assignments: readonly Column[],
): Gradebook {
  const flagFor = (flag: string) => (column: Heading) => flagText(flag, referenceTo(column, gradebook))
  const indexesOf = (flag: "name-column" | "id-column"): readonly number[] => [
    ...new Set(
      flags[flag]?.map((requested) => findColumn(`--${flag}`, requested, gradebook.headings, flagFor(flag)).index),
    ),
  ]
  const [names, ids] = [indexesOf("name-column"), indexesOf("id-column")]
  if (names.length + ids.length > 0) return withStudentColumns(gradebook, { names, ids })
  if (gradebook.platform) return gradebook
  // Moodle's export begins with the two parts of a name, and its worksheet with a participant and their full name.
  const firstRow = gradebook.table.rows[gradebook.students[0]?.row ?? 0] ?? []
  const isId = ({ index }: Heading): boolean =>
    firstRow[index]?.includes("@") === true || participantNumber(firstRow[index] ?? "") !== undefined
  const example = [
    ...gradebook.headings
      .slice(0, 2)
      .filter((column) => !isId(column))
      .map(flagFor("name-column")),
    ...gradebook.headings.filter(isId).map(flagFor("id-column")),
  ]
  const fits = flags.column ? [] : fitColumns(gradebook, assignments)
  throw refusal(
    `Orrery does not know the headings of ${file}, so name its columns. They are:`,
    ...listOf(gradebook.headings),
    "Add --name-column for each column with a part of the student's name, and --id-column for an email address or another id. For example:",
    indented(example.join(" ")),
    ...(flags.column ? [] : fits.length > 0 ? choicesOf(fits, gradebook) : [anyColumnAdvice]),
  )
}

const anyColumnAdvice = `Also name the column for each grade, with --column "ID=HEADING". ID is an assignment's id, or ${totalSource}.`

/** The flags for the columns that fit. `--column` turns matching by name off, so the certain ones are listed too. */
function choicesOf(fits: readonly Fit[], gradebook: Gradebook): readonly string[] {
  const options = fits.flatMap(({ column, sources }) => sources.map((source) => ({ column, source, sources })))
  const isShared = ({ sources }: (typeof options)[number]): boolean => sources.length > 1
  const groups = [
    ...groupBy(options.filter(isShared), ({ column }) => String(column.index)).values(),
    ...groupBy(
      options.filter((option) => !isShared(option)),
      ({ source }) => source,
    ).values(),
  ].map((group) => group.map(({ source, column }) => columnFlag(source, column, gradebook)))
  const open = groups.filter(({ length }) => length > 1)
  const others = groups.filter(({ length }) => length === 1).flat()
  const othersLead = gradebook.platform
    ? "Only the columns that you name are then filled in, so also add:"
    : "Add each of these whose column takes points:"
  return [
    ...open.flatMap((group) => ["Add one of these:", ...group.map(indented)]),
    ...(others.length > 0 ? [othersLead, ...others.map(indented)] : []),
  ]
}

function sourcesByName(file: string, gradebook: Gradebook, assignments: readonly Column[]): Map<GradeColumn, string> {
  const fits = fitColumns(gradebook, assignments)
  if (fits.length === 0)
    throw refusal(
      `no column of ${file} has the id or the title of an assignment. Choose one with --column. For the total, add one of these:`,
      ...gradebook.columns.map((column) => indented(columnFlag(totalSource, column, gradebook))),
      `For one assignment, replace ${totalSource} with its id: ${assignments.map(({ id }) => id).join(", ")}`,
    )
  if (fits.some(({ isCertain }) => !isCertain))
    throw refusal(
      `the names in ${file} do not decide which column gets which grade, so nothing was written.`,
      ...choicesOf(fits, gradebook),
    )
  return new Map(fits.map(({ column, sources }) => [column, sources[0]]))
}

function sourcesByFlag(
  flags: readonly string[],
  gradebook: Gradebook,
  assignments: readonly Column[],
): Map<GradeColumn, string> {
  const chosen = new Map<GradeColumn, string>()
  for (const flag of flags) {
    const [, id, requested] = /^([^=]+)=(.+)$/s.exec(flag) ?? []
    if (id === undefined || requested === undefined) throw new CliError(`--column: expected ID=COLUMN, not "${flag}"`)
    const source = readSource("--column", id, assignments)
    const column = findColumn("--column", requested, gradebook.columns, (each) => columnFlag(source, each, gradebook))
    const earlier = chosen.get(column) ?? source
    if (earlier !== source)
      throw refusal(
        `--column: "${column.heading}" cannot get both ${earlier} and ${source}. Remove one of the two flags`,
      )
    chosen.set(column, source)
  }
  return chosen
}

/** What goes into which column, in the order of the file. */
export function chooseTargets(
  file: string,
  gradebook: Gradebook,
  flags: ColumnFlags,
  assignments: readonly Column[],
): readonly Target[] {
  const maxima = new Map((flags["out-of"] ?? []).map((flag) => readOutOfFlag(flag, assignments)))
  const sources = flags.column
    ? sourcesByFlag(flags.column, gradebook, assignments)
    : sourcesByName(file, gradebook, assignments)
  return gradebook.columns.flatMap((column): Target[] => {
    const source = sources.get(column)
    if (source === undefined) return []
    const pointsMax = maxima.get(source) ?? (column.pointsMax || maxima.get(""))
    if (pointsMax === undefined)
      throw refusal(
        `Orrery cannot read the maximum grade of "${column.heading}" from ${file}. Give the one that it has in ${gradebook.platform ?? "your LMS"}, such as --out-of 100 or --out-of ${source}=10`,
      )
    return [{ source, column, pointsMax }]
  })
}

function readSource(flag: string, id: string, assignments: readonly Column[]): string {
  if (assignments.some((each) => each.id === id)) return id
  if (id.toUpperCase() === totalSource) return totalSource
  const ids = [totalSource, ...assignments.map((each) => each.id)].join(", ")
  throw new CliError(`${flag}: the course has no assignment ${id}. Use one of ${ids}`)
}

/** The source is "" for a maximum that applies to every column without one. */
function readOutOfFlag(flag: string, assignments: readonly Column[]): [string, number] {
  const [, id, points] = /^(?:([^=]+)=)?(\d+(?:\.\d+)?)$/.exec(flag) ?? []
  if (!(Number(points) > 0)) throw new CliError(`--out-of: expected a number above 0, or ID=NUMBER, not "${flag}"`)
  return [id === undefined ? "" : readSource("--out-of", id, assignments), Number(points)]
}
