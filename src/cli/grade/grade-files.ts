import { availableParallelism } from "node:os"
import { formatDuration } from "../../core/base/duration.ts"
import { seconds } from "../../core/base/time.ts"
import {
  asShown,
  diagnosedText,
  timeFactorText,
  goalCells,
  goalColumns,
  gradeAll,
  notesOf,
  selfReportedText,
  sheetCsv,
  sheetJson,
} from "../../worker/grading/sheets/result-sheet.ts"
import { isSubmission } from "../../worker/grading/sheets/unpack.ts"
import type { Grade } from "../../worker/protocol/grading.ts"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { isLink } from "../recorded.ts"
import { releasedScenarios } from "./builtin.ts"
import { alignedLines, printableLines, reportProgress, writeSpreadsheet, type Output } from "./output.ts"
import { filesAt } from "./sources.ts"
import { startThread } from "./thread.ts"

/** Grades files, folders, zips and links on all cores, prints the sheet and returns the exit code. */
export async function gradeFiles(
  scenario: ScenarioFile,
  sources: readonly string[],
  { format, out }: Output,
): Promise<number> {
  const submissions = sources
    .flatMap((source) => (isLink(source) ? [{ file: "", text: source }] : filesAt(source).filter(isSubmission)))
    .map((submission, index) => ({ ...submission, file: submission.file || `link ${index + 1}` }))
  const grades = await gradeAll({ scenario, archive: releasedScenarios(scenario.name) }, submissions, {
    size: availableParallelism(),
    start: startThread,
    onProgress: reportProgress,
  })
  const csv = sheetCsv(grades)
  if (format === "json") console.log(sheetJson(scenario.name, grades))
  else console.log(format === "csv" ? csv : table(grades.map(asShown)))
  if (out !== undefined) writeSpreadsheet(out, csv)
  else if (format === "csv" && /\P{ASCII}/u.test(csv))
    console.error("Excel will misread the non-ASCII text in this output. For a spreadsheet, use --out FILE.csv.")
  return grades.every(({ status }) => status === "ok") ? 0 : 1
}

function table(grades: readonly Grade[]): string {
  const columns = goalColumns(grades)
  const goals = columns.map((name) => name.toUpperCase())
  const header = ["STUDENT", "FILE", "STATUS", "POINTS", ...goals, "TIME", "HINTS", "FORBIDDEN"]
  const lines = alignedLines([header, ...grades.map((grade) => cellsOf(grade, columns))])
  const notes = grades.flatMap((grade) => {
    const reported = grade.status === "error" ? undefined : grade.selfReported
    const facts = grade.status === "error" ? [] : [diagnosedText(grade), timeFactorText(grade)]
    const own = [...facts, ...notesOf(grade), reported ? `self-reported: ${selfReportedText(reported)}` : ""]
    return own.filter((note) => note !== "").map((note) => `${grade.file}: ${note}`)
  })
  return printableLines([...lines, ...(notes.length > 0 ? ["", ...notes] : [])])
}

function cellsOf(grade: Grade, columns: readonly string[]): readonly string[] {
  if (grade.status === "error") return ["<none>", grade.file, grade.status]
  return [
    grade.student || "<none>",
    grade.file,
    grade.status,
    ...[grade, ...goalCells(grade, columns)].map((score) => (score ? `${score.points}/${score.pointsMax}` : "<none>")),
    formatDuration(seconds(grade.seconds)),
    String(grade.hints),
    String(grade.forbidden.length),
  ]
}
