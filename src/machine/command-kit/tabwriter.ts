/** Column layout: the minimum cell width including padding, and the padding. */
export interface TabStyle {
  readonly minWidth: number
  readonly padding: number
}

/** The layout of `kubectl get` tables. */
export const tableStyle: TabStyle = { minWidth: 6, padding: 3 }
/** The layout of `kubectl describe` output. */
export const describeStyle: TabStyle = { minWidth: 0, padding: 2 }

/**
 * Aligns tab-terminated cells in columns, as Go's text/tabwriter does. A column is a run of consecutive lines that have
 * a cell at that position, and each run has its own width. Text after a line's last tab is not a cell. `minWidths`
 * gives each column a minimum width, and is updated with the widths used, so that a later call lines up with this one.
 */
export function tabulate(lines: readonly string[], style: TabStyle, minWidths?: number[]): string {
  const rows = lines.map((line) => line.split("\t"))
  const widths = rows.map((): number[] => [])
  setWidths(rows, widths, 0, rows.length, 0, style, minWidths)
  return rows.map((cells, i) => `${cells.map((cell, j) => padded(cell, widths[i]?.[j])).join("")}\n`).join("")
}

function setWidths(
  rows: readonly (readonly string[])[],
  widths: readonly number[][],
  from: number,
  to: number,
  column: number,
  style: TabStyle,
  minWidths: number[] | undefined,
): void {
  for (let i = from; i < to; i++) {
    if (!hasCell(rows[i], column)) continue
    let end = i
    let width = Math.max(style.minWidth, minWidths?.[column] ?? 0)
    for (; end < to && hasCell(rows[end], column); end++)
      width = Math.max(width, lengthOf(rows[end]?.[column] ?? "") + style.padding)
    if (minWidths) minWidths[column] = width
    for (let row = i; row < end; row++) (widths[row] as number[])[column] = width
    setWidths(rows, widths, i, end, column + 1, style, minWidths)
    i = end
  }
}

const hasCell = (cells: readonly string[] | undefined, column: number): boolean =>
  cells !== undefined && column < cells.length - 1

const highSurrogate = /[\ud800-\udbff]/
// The length in code points. Almost no cell contains surrogate pairs, so the common case avoids building an array.
const lengthOf = (text: string): number => (highSurrogate.test(text) ? Array.from(text).length : text.length)

const padded = (cell: string, width: number | undefined): string =>
  width === undefined ? cell : cell + " ".repeat(Math.max(0, width - lengthOf(cell)))
