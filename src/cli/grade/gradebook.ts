// `orrery grade --gradebook`: fills in a copy of the file that Canvas or Moodle exported.
import { readFileSync, writeFileSync } from "node:fs"
import { normalizeStudent } from "../../core/base/student-name.ts"
import { gradebook as texts } from "../../messages/gradebook.ts"
import {
  filledNameOf,
  fillGradebook,
  reportParts,
  sourceByName,
  totalSource,
  type Target,
} from "../../worker/grading/sheets/gradebook/fill.ts"
import { readGradebook, type Gradebook, type GradeColumn } from "../../worker/grading/sheets/gradebook/formats.ts"
import type { ClassSheet, Column } from "../../worker/protocol/class-sheet.ts"
import { CliError, reasonOf } from "../errors.ts"
import { checkOutputFile } from "../record-target.ts"
import { printableLines } from "./output.ts"

export interface GradebookPlan {
  readonly gradebook: Gradebook
  readonly targets: readonly Target[]
  readonly out: string
}

interface Flags {
  readonly column?: readonly string[] | undefined
  readonly "out-of"?: readonly string[] | undefined
}

/** Checks the file and the flags before the grading, which can take minutes. */
export function planGradebook(file: string, flags: Flags, assignments: readonly Column[]): GradebookPlan {
  const gradebook = readFile(file)
  const chosen = new Map((flags.column ?? []).map((flag) => readColumnFlag(flag, gradebook, assignments)))
  const maxima = new Map((flags["out-of"] ?? []).map((flag) => readOutOfFlag(flag, assignments)))
  const targets = gradebook.columns.flatMap((column): Target[] => {
    const source = chosen.size > 0 ? chosen.get(column) : sourceByName(column, assignments)
    if (source === undefined) return []
    const pointsMax = maxima.get(source) ?? (column.pointsMax || maxima.get(""))
    if (pointsMax === undefined)
      throw new CliError(
        `${file} lacks the maximum grade of "${column.heading}". Give the one that it has in ${gradebook.platform}, such as --out-of 100 or --out-of ${source}=10`,
      )
    return [{ source, column, pointsMax }]
  })
  if (targets.length === 0)
    throw new CliError(
      `no column of ${file} has the id or the title of an assignment. Choose one, such as --column "${totalSource}=${gradebook.columns[0]?.name}"\n${columnList(gradebook)}`,
    )
  const out = filledNameOf(file)
  checkOutputFile("--gradebook", out, "a gradebook", (text) => readGradebook(Buffer.from(text)).ok)
  return { gradebook, targets, out }
}

/** Writes the file. `isComplete` is false if the points of a student who handed in work are not in it. */
export function writeGradebook(
  { gradebook, targets, out }: GradebookPlan,
  sheet: ClassSheet,
): { readonly report: string; readonly isComplete: boolean } {
  const { text, grades, students, report } = fillGradebook(gradebook, sheet, targets)
  writeFileSync(out, text)
  const lines = [
    `Wrote ${out} for ${gradebook.platform}. Grades filled in: ${grades}. Students who got one: ${students} of ${gradebook.students.length}.`,
    ...targets.map(({ source, column, pointsMax }) => `  ${column.heading}: ${source}, out of ${pointsMax}`),
    ...reportParts.flatMap((part) =>
      report[part].length === 0 ? [] : ["", `${texts.report[part]}:`, ...report[part].map((line) => `  ${line}`)],
    ),
  ]
  return { report: printableLines(lines), isComplete: report.onlyInSheet.length + report.ambiguous.length === 0 }
}

function readFile(file: string): Gradebook {
  let bytes: Uint8Array
  try {
    bytes = readFileSync(file)
  } catch (error) {
    throw new CliError(`--gradebook: ${file}: ${reasonOf(error)}`)
  }
  const read = readGradebook(bytes)
  if (!read.ok) throw new CliError(`--gradebook: ${file}: ${read.error}`)
  return read.value
}

const columnList = ({ columns }: Gradebook): string =>
  printableLines(["Its columns for points are:", ...columns.map(({ heading }) => `  ${heading}`)])

function readSource(flag: string, id: string, assignments: readonly Column[]): string {
  if (assignments.some((each) => each.id === id)) return id
  if (id.toUpperCase() === totalSource) return totalSource
  const ids = [totalSource, ...assignments.map((each) => each.id)].join(", ")
  throw new CliError(`${flag}: the course has no assignment ${id}. Use one of ${ids}`)
}

function readColumnFlag(flag: string, gradebook: Gradebook, assignments: readonly Column[]): [GradeColumn, string] {
  const [, id, wanted] = /^([^=]+)=(.+)$/s.exec(flag) ?? []
  if (id === undefined || wanted === undefined) throw new CliError(`--column: expected ID=COLUMN, not "${flag}"`)
  const [column, other] = gradebook.columns.filter(({ heading, name }) =>
    [heading, name].map(normalizeStudent).includes(normalizeStudent(wanted)),
  )
  if (!column || other)
    throw new CliError(
      `--column: ${other ? "several columns are" : "no column is"} named "${wanted}"\n${columnList(gradebook)}`,
    )
  return [column, readSource("--column", id, assignments)]
}

/** The source is "" for a maximum that applies to every column without one. */
function readOutOfFlag(flag: string, assignments: readonly Column[]): [string, number] {
  const [, id, points] = /^(?:([^=]+)=)?(\d+(?:\.\d+)?)$/.exec(flag) ?? []
  if (!(Number(points) > 0)) throw new CliError(`--out-of: expected a number above 0, or ID=NUMBER, not "${flag}"`)
  return [id === undefined ? "" : readSource("--out-of", id, assignments), Number(points)]
}
