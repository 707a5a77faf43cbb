import { existsSync, readdirSync, statSync } from "node:fs"
import { availableParallelism } from "node:os"
import { join } from "node:path"
import { formatDuration } from "../../base/duration.ts"
import { seconds } from "../../base/time.ts"
import {
  goalCells,
  goalColumns,
  gradeAll,
  notesOf,
  printable,
  sheetCsv,
  sheetJson,
} from "../../bridge/grading/sheet.ts"
import type { Grade, Submission } from "../../protocol/grading.ts"
import type { ScenarioFile } from "../../cluster/scenario-file.ts"
import { archiveOf, builtinScenarios } from "../../tools/scenario-archive.ts"
import { CliError } from "../errors.ts"
import { readFileAt } from "../kubectl/files.ts"
import { isLink } from "../recorded.ts"
import { startThread } from "./thread.ts"

/** Grades files, folders and links on all cores, prints the sheet and returns the exit code. */
export async function gradeFiles(
  scenario: ScenarioFile,
  sources: readonly string[],
  format: "table" | "csv" | "json",
): Promise<number> {
  const submissions = sources.flatMap(expandFolder).map(readSource)
  const [archive] = builtinScenarios(scenario.name).map(archiveOf)
  const grades = await gradeAll({ scenario, archive }, submissions, {
    size: availableParallelism(),
    start: startThread,
    onProgress(done) {
      const overwrites = process.stderr.isTTY && done < submissions.length
      process.stderr.write(`Graded ${done} of ${submissions.length}${overwrites ? "\r" : "\n"}`)
    },
  })
  if (format === "json") console.log(sheetJson(scenario.name, grades))
  else console.log(format === "csv" ? sheetCsv(grades) : table(grades))
  return grades.every(({ status }) => status === "ok") ? 0 : 1
}

/** Includes subfolders, because learning platforms export one folder per student. */
function expandFolder(source: string): readonly string[] {
  if (!existsSync(source) || !statSync(source).isDirectory()) return [source]
  const names = readdirSync(source, { recursive: true, encoding: "utf8" }).filter(
    (name) => /\.(json|txt)$/i.test(name) && !/(^|[/\\])\./.test(name),
  )
  if (names.length === 0) throw new CliError(`${source}: the folder contains no .json or .txt files`)
  return names.toSorted().map((name) => join(source, name))
}

function readSource(source: string, index: number): Submission {
  if (isLink(source)) return { file: `link ${index + 1}`, text: source }
  const text = readFileAt(".", source)
  return typeof text === "string" ? { file: source, text } : { file: source, error: text.problem }
}

function table(grades: readonly Grade[]): string {
  const columns = goalColumns(grades)
  const goals = columns.map((name) => name.toUpperCase())
  const header = ["STUDENT", "FILE", "STATUS", "POINTS", ...goals, "TIME", "HINTS", "FORBIDDEN"]
  const rows = [header, ...grades.map((grade) => cellsOf(grade, columns))]
  const widths = header.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)))
  const lines = rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join("   "))
  const notes = grades.flatMap((grade) => notesOf(grade).map((note) => `${grade.file}: ${note}`))
  return [...lines, ...(notes.length > 0 ? ["", ...notes] : [])].map((line) => printable(line).trimEnd()).join("\n")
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
