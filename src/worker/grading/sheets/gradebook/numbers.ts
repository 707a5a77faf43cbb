// Grades as the platforms and spreadsheets of different countries write them.

export type DecimalSeparator = "." | ","

/** "1,000" is a thousand in English, and one in German. */
const ambiguous = /^-?[1-9]\d{0,2}([.,])\d{3}$/
const number = /^(-?(?:\d+|\d{1,3}(?:[.,\s'’]\d{3})+))(?:([.,])(\d+))?(e[+-]?\d{1,2})?$/i

function parse(cell: string): { readonly value: number; readonly separator: string | undefined } | undefined {
  const [, whole, separator, fraction = "0", exponent = ""] = number.exec(cell.normalize("NFKC")) ?? []
  if (whole === undefined) return undefined
  return { value: Number(`${whole.replaceAll(/[^\d-]/g, "")}.${fraction}${exponent}`), separator }
}

/** The decimal separator of these grades. Undefined if none of them shows it, or if they disagree. */
export function separatorIn(cells: readonly string[]): DecimalSeparator | undefined {
  const shown = cells.flatMap((cell) => (ambiguous.test(cell.normalize("NFKC")) ? [] : (parse(cell)?.separator ?? [])))
  const [only, other] = new Set(shown)
  return other === undefined && (only === "." || only === ",") ? only : undefined
}

/** Undefined if the cell has no number, or one that cannot be read without knowing the file's decimal separator. */
export function numberIn(cell: string, separator: DecimalSeparator | undefined): number | undefined {
  const plain = cell.normalize("NFKC")
  const mark = ambiguous.exec(plain)?.[1]
  if (mark === undefined || mark === separator) return parse(cell)?.value
  return separator === undefined ? undefined : Number(plain.replace(mark, ""))
}

/**
 * The cell of a column that a spreadsheet has turned into a date or a time, as one that expects decimal commas does with
 * 1.05: "01.05.27", "01:05:00" or "01. Mai". The last looks like the grade of a scale, such as "3-Good".
 */
export function dateAmong(cells: readonly string[], mayBeScale: boolean): string | undefined {
  const isScale = mayBeScale && !cells.some(parse)
  return cells.find((cell) => numericDate.test(cell) || (!isScale && dayAndMonth.test(cell)))
}

const numericDate = /^\d{1,4}([./:-])\d{1,2}\1\d{1,4}\.?$/
const dayAndMonth = /^\d{1,2}(?:\. ?|-)\p{L}{3,4}\.?$/u
