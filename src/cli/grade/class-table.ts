import { isFlagged, passedCount, remarksOf, workOf } from "../../worker/grading/sheets/class-report.ts"
import { labelOf } from "../../worker/grading/sheets/class-sheet.ts"
import { diagnosedText, selfReportedText, timeFactorText } from "../../worker/grading/sheets/result-sheet.ts"
import type { ClassSheet, StudentRow, VerifiedWork, VersionInUse } from "../../worker/protocol/class-sheet.ts"
import { isUngraded } from "../../worker/grading/sheets/ungraded.ts"
import { alignedLines, printableLines } from "./output.ts"
import { groupBy } from "../../core/base/group.ts"
import { sawMore } from "../../worker/grading/sheets/earlier-versions.ts"

/** The JSON has all of them. */
const listedMax = 10

/** A class sheet for the terminal. */
export function classTable({
  assignments,
  students,
  versions,
  stuck,
  wrongPredictions,
  unreadable,
}: ClassSheet): string {
  const header = ["STUDENT", "STATUS", "PASSED", ...assignments.map(({ id }) => id.toUpperCase()), "TOTAL"]
  const rows = students.map((row) => [
    labelOf(row),
    isFlagged(row) ? "flagged" : "ok",
    `${passedCount(row)}/${assignments.length}`,
    ...assignments.map((column) => (isUngraded(row, column.id) ? "not graded" : cellOf(workOf(row, column)))),
    row.total === null ? "-" : `${row.total}%`,
  ])
  const byStudent = (linesOf: (row: StudentRow) => readonly string[]): readonly string[] =>
    students.flatMap((row) => linesOf(row).map((line) => `${labelOf(row)}: ${line}`))
  const sittings = byStudent(({ work }) =>
    work.flatMap(({ assignment, selfReported }) =>
      selfReported ? `${assignment}: ${selfReportedText(selfReported)}` : [],
    ),
  )
  const steps = stuck
    .slice(0, listedMax)
    .map((step) => `${step.stuck} of ${step.reached}, ${step.tookHint} with a hint   ${step.assignment}: ${step.title}`)
  const answers = wrongPredictions
    .slice(0, listedMax)
    .map((each) => `${each.students} of ${each.answered}   ${each.assignment}: ${each.question} "${each.answer}"`)
  return printableLines([
    ...alignedLines([header, ...rows]),
    ...section(
      "Flagged (!)",
      byStudent((row) => remarksOf(row, "flags")),
    ),
    ...section(
      "Not read",
      unreadable.map(({ file, error }) => `${file}: ${error}`),
    ),
    ...section("Earlier versions (to count one as the students saw it, use --accept ID)", versions.map(versionLine)),
    ...section("Notes", noteLines(students)),
    ...section("Exams, as the students' browsers report them", sittings),
    ...section("Where students got stuck", steps),
    ...section("Commonest wrong predictions", answers),
  ])
}

const versionLine = ({ id, students, sawMore, isAccepted }: VersionInUse): string =>
  `${id}   ${sawMore} of ${students} saw a better result than your version gives${isAccepted ? "; accepted" : ""}`

/** An edit gives the whole class the same note, which is printed once. */
function noteLines(students: readonly StudentRow[]): readonly string[] {
  const notes = students.flatMap((row) => remarksOf(row, "notes").map((note) => ({ note, name: labelOf(row) })))
  return [...groupBy(notes, ({ note }) => note)].map(([note, all]) => {
    const who = all.length > listedMax ? `${all.length} students` : all.map(({ name }) => name).join(", ")
    return `${who}: ${note}`
  })
}

function cellOf(work: VerifiedWork | undefined): string {
  if (!work) return "-"
  const { points, pointsMax, earlier, isLate, flags } = work
  const seen = earlier && sawMore(work) && `saw ${earlier.points}/${earlier.pointsMax}`
  return [
    `${points}/${pointsMax}`,
    flags.length > 0 && "!",
    diagnosedText(work),
    timeFactorText(work),
    seen,
    isLate && "late",
  ]
    .filter(Boolean)
    .join(" ")
}

const section = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : ["", `${title}:`, ...lines.map((line) => `  ${line}`)]
