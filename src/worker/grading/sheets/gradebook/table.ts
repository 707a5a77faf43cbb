// A CSV file that is written back as it came: with its delimiter, its line endings and all of its rows.
import { parse } from "csv-parse/browser/esm/sync"
import { decodeText, isDecodable } from "../../../../core/base/decode-text.ts"
import { refusal, success, type Result } from "../../../../core/base/result.ts"

export type Row = readonly string[]

export interface Table {
  readonly rows: readonly Row[]
  readonly delimiter: string
  readonly lineEnd: string
}

/** Both platforms offer these, and so do spreadsheets. */
const delimiters = [",", ";", "\t", ":"]
const bytesMax = 20_000_000

/** The file as each delimiter splits it. Only its header can tell which is right. */
export function readTables(bytes: Uint8Array): Result<readonly Table[]> {
  if (bytes.length > bytesMax) return refusal(`the file is larger than ${bytesMax / 1e6} MB`)
  if (bytes[0] === 0x50 && bytes[1] === 0x4b) return refusal("it is a workbook or a zip; export the gradebook as CSV")
  if (!isDecodable(bytes))
    return refusal("it is not in UTF-8, so its names would be misread; export it again, or save it as CSV UTF-8")
  const text = decodeText(bytes)
  const lineEnd = /\r\n|\r|\n/.exec(text)?.[0] ?? "\n"
  const problems: string[] = []
  const tables = delimiters.flatMap((delimiter) => {
    try {
      const options = { delimiter, record_delimiter: ["\r\n", "\n", "\r"], relax_column_count: true }
      return [{ rows: parse(text, options), delimiter, lineEnd }]
    } catch (error) {
      problems.push(error instanceof Error ? error.message : String(error))
      return []
    }
  })
  return tables.length > 0 ? success(tables) : refusal(`it is not valid CSV: ${problems[0]}`)
}

/** Both platforms accept the byte order mark, and Excel needs it. */
export function writeTable({ rows, delimiter, lineEnd }: Table): string {
  const quoted = (cell: string): string =>
    /["\r\n]/.test(cell) || cell.includes(delimiter) ? `"${cell.replaceAll('"', '""')}"` : cell
  return `\uFEFF${rows.map((row) => row.map(quoted).join(delimiter) + lineEnd).join("")}`
}
