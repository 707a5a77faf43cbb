// Undoes what a spreadsheet does to a gradebook that would make Canvas or Moodle refuse to import it.
import type { Gradebook } from "./formats.ts"
import { delimiters, isBlank, type Row, type Table } from "./table.ts"

/** Canvas detects its two delimiters by itself. Moodle's form asks for one of four. */
const acceptedDelimiters = { Canvas: [",", ";"], Moodle: [",", ";", "\t", ":"] } as const

/** The Arabic decimal separator, or a digit of another script. */
const otherNumerals = /\u066B|(?![0-9])\p{Nd}/u

/**
 * The gradebook's table with these rows, and notes about importing it. Both platforms take the first row for the
 * header, and need the same number of cells in every row.
 */
export function importable(
  gradebook: Gradebook,
  rows: readonly Row[],
): { readonly table: Table; readonly notes: readonly string[] } {
  const { platform, table, header } = gradebook
  const keptRows = rows.slice(header).filter((cells) => !cells.every(isBlank))
  const keptColumns = [...(rows[header] ?? []).keys()].filter((i) => keptRows.some((cells) => !isBlank(cells[i])))
  const accepted: readonly string[] = acceptedDelimiters[platform ?? "Moodle"]
  const delimiter = accepted.includes(table.delimiter) ? table.delimiter : ","
  const gradeCells = platform
    ? gradebook.columns.flatMap(({ index }) => keptRows.slice(1).map((cells) => cells[index] ?? ""))
    : []
  const foreign = gradeCells.find((cell) => otherNumerals.test(cell))
  const notes = [
    foreign !== undefined &&
      `${platform} may not read numbers such as "${foreign}". If a spreadsheet wrote them, use the file as it was exported.`,
    !rows.slice(0, header).flat().every(isBlank) && "The rows above the headings were left out.",
    delimiter !== table.delimiter &&
      `The cells are now separated by commas, not by ${delimiters.get(table.delimiter)}s.`,
    platform !== "Canvas" &&
      delimiter !== "," &&
      `In Moodle's form, choose the separator "${delimiters.get(delimiter)}".`,
    platform === "Moodle" &&
      gradebook.columns.some(({ decimalSeparator }) => decimalSeparator === ",") &&
      "The grades have decimal commas, as in your file. Moodle reads those only if its language uses them.",
    platform === "Canvas" &&
      !hasCanvasHeader(gradebook) &&
      "Canvas will refuse the file, because its first columns were moved or renamed. Use the file as it was exported.",
  ]
  return {
    table: { ...table, delimiter, rows: keptRows.map((cells) => keptColumns.map((i) => cells[i] ?? "")) },
    notes: notes.filter((note) => note !== false),
  }
}

const hasCanvasHeader = ({ headings }: Gradebook): boolean =>
  /^(Student|LastName,FirstName),ID,(.*,)?Section(,|$)/s.test(headings.map(({ heading }) => heading).join())
