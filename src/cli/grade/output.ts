import { writeFileSync } from "node:fs"
import { forSpreadsheet, printable } from "../../worker/grading/sheets/csv.ts"
import { CliError } from "../errors.ts"
import { checkOutputFile } from "../record-target.ts"

/** The flags that choose how a sheet is written. */
export const outputOptions = {
  csv: { type: "boolean" },
  json: { type: "boolean" },
  out: { type: "string" },
} as const

export interface Output {
  readonly format: "table" | "csv" | "json"
  /** A file for the sheet as CSV. */
  readonly out: string | undefined
}

/** Checks the flags before the grading, which can take minutes. */
export function readOutput({ csv, json, out }: { csv?: boolean; json?: boolean; out?: string }): Output {
  if (csv && json) throw new CliError("use either --csv or --json")
  if (out !== undefined && !/\.csv$/i.test(out)) throw new CliError(`--out: ${out} must end in .csv`)
  if (out !== undefined)
    checkOutputFile("--out", out, "a class sheet", (text) => /^\uFEFF?student,(file|account),/.test(text))
  return { format: csv ? "csv" : json ? "json" : "table", out }
}

export function writeSpreadsheet(path: string, csv: string): void {
  writeFileSync(path, forSpreadsheet(csv))
  console.error(`Wrote ${path}`)
}

const progressLinesMax = 50

/** A terminal gets one line that changes, and a log a limited number of lines. */
export function reportProgress(done: number, total: number): void {
  if (!process.stderr.isTTY && done < total && done % Math.ceil(total / progressLinesMax) !== 0) return
  process.stderr.write(
    `Graded ${done} of ${total} ${total === 1 ? "run" : "runs"}${process.stderr.isTTY && done < total ? "\r" : "\n"}`,
  )
}

/** Rows of cells as lines with aligned columns. */
export function alignedLines(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)))
  return rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join("   "))
}

/** Joins lines that hold students' text. */
export const printableLines = (lines: readonly string[]): string =>
  lines.map((line) => printable(line).trimEnd()).join("\n")

/** A flag with its value, to paste into a shell. The value may be a student's text, so no shell may expand it. */
export function flagText(flag: string, value: string): string {
  // Double quotes also work on Windows. PowerShell takes typographic quotes for plain ones.
  const isPlain = !/["$`\\!%“”„]/.test(value)
  const quoted = isPlain ? `"${value}"` : `'${value.replaceAll(/['‘’‚‛]/g, `'"$&"'`)}'`
  return `--${flag}${value.startsWith("-") ? "=" : " "}${quoted}`
}
