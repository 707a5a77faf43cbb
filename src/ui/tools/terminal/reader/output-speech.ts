// What is spoken of a command's output, without being asked.
import { speechText as t } from "../../../widgets/speech-text.ts"
import { blocksOf, type Table } from "./tables.ts"

const linesMax = 8
const charactersMax = 700
/** Saying that fewer lines are left out takes as long as reading them. */
const omittedMin = 3

/** `-o wide` adds these columns, which are nearly always empty. */
const rareColumns: readonly string[] = ["NOMINATED NODE", "READINESS GATES"]

/** A row names its columns, except the first. Some voices spell out words in capitals. */
const rowText = ({ header }: Table, row: readonly string[]): string =>
  row
    .flatMap((cell, i) => {
      const column = header[i] ?? ""
      if (cell === "" || (cell === "<none>" && rareColumns.includes(column))) return []
      return i === 0 ? cell : `${column.toLowerCase()} ${cell.replace(/^<(\w+)>$/, "$1")}`
    })
    .join(", ")

export const spokenLinesOf = (output: string): readonly string[] =>
  blocksOf(output).flatMap((block) =>
    typeof block === "string"
      ? block.split("\n").flatMap((line) => line.trim().replaceAll(/\s+/g, " ") || [])
      : block.rows.map((row) => `${rowText(block, row)}.`),
  )

/** `watch` prints everything again, with other ages and another time of day. */
const withoutTimes = (line: string): string =>
  line.replaceAll(/\b(age|last seen|duration) (\d+[smhd])+|(\d{1,9}[smhd]){1,2} ago|\d\d:\d\d:\d\d/g, "")

/** The lines of `after` that `before` does not have. A line that is printed twice counts twice. */
export function newLines(before: readonly string[], after: readonly string[]): readonly string[] {
  const counts = new Map<string, number>()
  for (const line of before.map(withoutTimes)) counts.set(line, (counts.get(line) ?? 0) + 1)
  return after.filter((line) => {
    const count = counts.get(withoutTimes(line)) ?? 0
    counts.set(withoutTimes(line), count - 1)
    return count <= 0
  })
}

/** The start of a long output, how much is left out, and its last line. */
export function summaryOf(lines: readonly string[]): string {
  let characters = 0
  const start = lines.slice(0, linesMax).filter((line, i) => (characters += line.length) <= charactersMax || i === 0)
  const omitted = lines.length - start.length - 1
  const spoken =
    omitted < omittedMin
      ? lines
      : [...start, t("terminal>more", { count: omitted }), t("terminal>last", { line: lines.at(-1) ?? "" })]
  return spoken
    .map((line) => line.slice(0, charactersMax))
    .map((line) => (/[.:?!]$/.test(line) ? line : `${line}.`))
    .join(" ")
}
