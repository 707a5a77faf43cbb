import { isFlagged, passedCount, remarksOf, workOf } from "../../worker/grading/sheets/class-report.ts"
import { labelOf } from "../../worker/grading/sheets/class-sheet.ts"
import { selfReportedText } from "../../worker/grading/sheets/result-sheet.ts"
import type { ClassSheet, StudentRow, VerifiedWork } from "../../worker/protocol/class-sheet.ts"
import { alignedLines, printableLines } from "./output.ts"

/** The JSON has all of them. */
const listedMax = 10

/** A class sheet for the terminal. */
export function classTable({ assignments, students, stuck, wrongPredictions, unreadable }: ClassSheet): string {
  const header = ["STUDENT", "STATUS", "PASSED", ...assignments.map(({ id }) => id.toUpperCase())]
  const rows = students.map((row) => [
    labelOf(row),
    isFlagged(row) ? "flagged" : "ok",
    `${passedCount(row)}/${assignments.length}`,
    ...assignments.map((column) => cellOf(workOf(row, column))),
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
    ...section(
      "Notes",
      byStudent((row) => remarksOf(row, "notes")),
    ),
    ...section("Exams, as the students' browsers report them", sittings),
    ...section("Where students got stuck", steps),
    ...section("Commonest wrong predictions", answers),
  ])
}

const cellOf = (work: VerifiedWork | undefined): string =>
  work ? `${work.points}/${work.pointsMax}${work.flags.length > 0 ? " !" : ""}` : "-"

const section = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : ["", `${title}:`, ...lines.map((line) => `  ${line}`)]
