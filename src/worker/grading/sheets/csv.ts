export type Cell = string | number

export const toCsv = (rows: readonly (readonly Cell[])[]): string =>
  rows.map((row) => row.map(cell).join(",")).join("\n")

/** The content of a CSV file. Without the byte order mark, Excel reads it in the computer's legacy encoding. */
export const forSpreadsheet = (csv: string): string => `\uFEFF${csv}\n`

/** Puts an apostrophe before text that a spreadsheet would evaluate, or would change as a number or date. */
function cell(value: Cell): string {
  if (typeof value === "number") return String(value)
  const isConverted = /^\d[\d.,:/e-]*$/i.test(value) && !/^[1-9]\d{0,10}$/.test(value)
  // In some locales a semicolon starts a new cell.
  const text = isConverted ? `'${value}` : printable(value).replaceAll(/(^|;)(?=[\s"]*[=+@-])/g, "$1'")
  return /[",;]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

/** Text without line breaks and terminal escapes. */
export const printable = (text: string): string => text.replaceAll(/\p{Cc}/gu, " ")
