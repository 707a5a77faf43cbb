// Finds the tables in a command's output.

export interface Table {
  readonly header: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

/** Lines of text, or a table. */
export type Block = string | Table

const gap = /\s{2,}|\t/
const cellsOf = (line: string): readonly string[] => line.trim().split(gap)
/** `kubectl describe` underlines the headers of its tables, which are not in capitals. */
const isRule = (line: string | undefined): boolean => line !== undefined && /^\s*-+(\s+-+)+\s*$/.test(line)

/** A log line can be in capitals too. */
const logLevel = /^(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|GET|POST|PUT|DELETE)$/
const columnName = /^[A-Z][A-Z\d _./%-]*(\(\w+\)|\(%\))?$/

function isHeader(line: string, next: string | undefined): boolean {
  const cells = cellsOf(line)
  if (cells.length < 2 || logLevel.test(cells[0] ?? "")) return false
  return isRule(next) || cells.every((cell) => columnName.test(cell))
}

/** A row with an empty cell is cut where the header's columns start. Undefined if the line does not fit. */
function rowOf(line: string, headerLine: string): readonly string[] | undefined {
  const header = cellsOf(headerLine)
  const cells = cellsOf(line)
  if (isHeader(line, undefined)) return undefined
  if (cells.length === header.length) return cells
  if (cells.length < 2) return undefined
  let from = 0
  const starts = header.map((name) => (from = headerLine.indexOf(name, from) + name.length) - name.length)
  if (starts.slice(1).some((start) => start < line.length && line[start - 1] !== " ")) return undefined
  return starts.map((start, i) => line.slice(i === 0 ? 0 : start, starts[i + 1]).trim())
}

export function blocksOf(output: string): readonly Block[] {
  const lines = output.trimEnd().split("\n")
  const blocks: Block[] = []
  let text: string[] = []
  const endText = (): void => {
    const isFilled = (line: string): boolean => line.trim() !== ""
    if (text.some(isFilled))
      blocks.push(text.slice(text.findIndex(isFilled), text.findLastIndex(isFilled) + 1).join("\n"))
    text = []
  }
  for (let i = 0; i < lines.length;) {
    const line = lines[i++] ?? ""
    const first = i + Number(isRule(lines[i]))
    const rows: (readonly string[])[] = []
    if (isHeader(line, lines[i]))
      for (let row = rowOf(lines[first] ?? "", line); row; row = rowOf(lines[first + rows.length] ?? "", line))
        rows.push(row)
    if (rows.length === 0) text.push(line)
    else {
      endText()
      blocks.push({ header: cellsOf(line), rows })
      i = first + rows.length
    }
  }
  endText()
  return blocks
}
