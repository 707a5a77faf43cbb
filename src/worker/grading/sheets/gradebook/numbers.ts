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
const numberAndWord = /^\d{1,2}(?:\. ?|-)(\p{L}{3,5})\.?$|^(\p{L}{3,5})\.?[ -]\d{2}$/u
const languages = "en de fr es pt it nl da sv nb fi pl cs hu ro tr id ru uk el".split(" ")

/** Spreadsheets abbreviate months in different ways, so only the first three letters are compared. */
function isMonth(word: string): boolean {
  const startOf = (name: string): string => name.toLowerCase().slice(0, 3)
  const names = languages.flatMap((language) => {
    const format = new Intl.DateTimeFormat(language, { month: "short" })
    return Array.from({ length: 12 }, (_, month) => format.format(Date.UTC(2000, month, 15)))
  })
  // German Excel has its own abbreviation of March.
  return [...names, "Mrz"].some((name) => startOf(name) === startOf(word))
}

/** A spreadsheet that expects decimal commas turns 1.05 into "01.05.27", "01:05:00" or "01. Mai", and 7.50 into "Jul 50". */
export function isDate(cell: string): boolean {
  const word = numberAndWord.exec(cell)?.slice(1).join("")
  return word === undefined ? numericDate.test(cell) : isMonth(word)
}

/** Whether a column has words for grades, such as "Competent" or "3-Good", and no numbers. */
export const isScale = (cells: readonly string[]): boolean =>
  cells.some((cell) => /\p{L}/u.test(cell) && !isDate(cell)) && !cells.some(parse)
