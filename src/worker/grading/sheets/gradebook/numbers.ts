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

const numericDate = /^\d{1,4}([./:-])\d{1,2}\1\d{1,4}\.?$/
const dayAndMonth = /^\d{1,2}(?:\. ?|-)\p{L}{3,4}\.?$/u

/** A spreadsheet that expects decimal commas turns 1.05 into "01.05.27", "01:05:00", "01. Mai" or "1-May". */
export const isDate = (cell: string): boolean => numericDate.test(cell) || dayAndMonth.test(cell)

/** Whether a column has words for grades, such as "Competent" or "3-Good", and no numbers. */
export function isScale(cells: readonly string[]): boolean {
  const isWord = (cell: string): boolean => /\p{L}/u.test(cell) && (cell.includes("-") || !isDate(cell))
  return cells.some(isWord) && !cells.some(parse)
}
