// A CSV file that is written back as it came: with its delimiter, its line endings and its byte order mark.
import { parse } from "csv-parse/browser/esm/sync"
import { decodeText, isDecodable } from "../../../../core/base/decode-text.ts"
import { refusal, success, type Result } from "../../../../core/base/result.ts"

export type Row = readonly string[]

export interface Table {
  readonly rows: readonly Row[]
  readonly delimiter: string
  readonly lineEnd: string
  readonly hasByteOrderMark: boolean
}

/** The delimiters that the platforms and spreadsheets offer, with their names. */
export const delimiters: ReadonlyMap<string, string> = new Map([
  [",", "comma"],
  [";", "semicolon"],
  ["\t", "tab"],
  [":", "colon"],
  ["|", "vertical bar"],
])

const bytesMax = 20_000_000

/** Those of UTF-8, and of UTF-16 in both byte orders. */
const byteOrderMarks = [
  [0xef, 0xbb, 0xbf],
  [0xff, 0xfe],
  [0xfe, 0xff],
]
/** How a zip begins, such as an .xlsx or .ods file, and how an .xls file does. */
const workbookSignatures = [
  [0x50, 0x4b, 0x03, 0x04],
  [0xd0, 0xcf, 0x11, 0xe0],
]

const startsWithAny = (bytes: Uint8Array, starts: readonly (readonly number[])[]): boolean =>
  starts.some((start) => start.every((byte, i) => bytes[i] === byte))

/** The file as each delimiter splits it. Only its header can tell which is right. */
export function readTables(bytes: Uint8Array): Result<readonly Table[]> {
  if (bytes.length > bytesMax) return refusal(`the file is larger than ${bytesMax / 1e6} MB`)
  if (startsWithAny(bytes, workbookSignatures)) return refusal("it is a workbook or a zip; export the gradebook as CSV")
  const text = decodeText(bytes)
  // Nothing in a file says which legacy code page it uses. UTF-16 without a byte order mark decodes to null characters.
  if (!isDecodable(bytes) || text.includes("\0"))
    return refusal(
      'it is not in UTF-8, so its names would be misread; use the file as it was exported, or save it as "CSV UTF-8" in your spreadsheet',
    )
  const lineEnd = /\r\n|\r|\n/.exec(text)?.[0] ?? "\n"
  const hasByteOrderMark = startsWithAny(bytes, byteOrderMarks)
  const problems: string[] = []
  const tables = [...delimiters.keys()].flatMap((delimiter) => {
    try {
      const options = { delimiter, record_delimiter: ["\r\n", "\n", "\r"], relax_column_count: true }
      return [{ rows: parse(text, options), delimiter, lineEnd, hasByteOrderMark }]
    } catch (error) {
      problems.push(error instanceof Error ? error.message : String(error))
      return []
    }
  })
  return tables.length > 0 ? success(tables) : refusal(`it is not valid CSV (${problems[0]}); export it again`)
}

export const isBlank = (cell = ""): boolean => /^[\s\p{Cc}]*$/u.test(cell)

/** The text for a file in UTF-8. Canvas takes a byte order mark for part of the first heading, so none is added. */
export function writeTable({ rows, delimiter, lineEnd, hasByteOrderMark }: Table): string {
  const quoted = (cell: string): string =>
    /["\r\n]/.test(cell) || cell.includes(delimiter) ? `"${cell.replaceAll('"', '""')}"` : cell
  const lines = rows.map((row) => row.map(quoted).join(delimiter) + lineEnd)
  return (hasByteOrderMark ? "\uFEFF" : "") + lines.join("")
}
