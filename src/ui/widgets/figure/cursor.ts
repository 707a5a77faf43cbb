// Where the keyboard is in a figure.

export interface CursorRow {
  readonly key: string
  /** The times at which the cursor stops, in ascending order. */
  readonly times: readonly number[]
}

/** It holds a key and a time instead of indexes, so that it stays in place while the figure gets new data. */
export interface Cursor {
  readonly row: string
  readonly at: number
}

const pagesPerRow = 10

/** Where a key moves the cursor. Undefined if the key is not for the figure. */
export function moveCursor(rows: readonly CursorRow[], cursor: Cursor, key: string): Cursor | undefined {
  const index = rows.findIndex((row) => row.key === cursor.row)
  const times = rows[index]?.times ?? []
  const earlier = times.filter((at) => at < cursor.at)
  const later = times.filter((at) => at > cursor.at)
  const page = Math.ceil(times.length / pagesPerRow)
  const toTime = (at = cursor.at): Cursor => ({ ...cursor, at })
  const toRow = (offset: number): Cursor => ({ ...cursor, row: rows[index + offset]?.key ?? cursor.row })
  switch (key) {
    case "ArrowLeft":
      return toTime(earlier.at(-1))
    case "ArrowRight":
      return toTime(later[0])
    case "PageDown":
      return toTime(earlier.at(-page) ?? earlier[0])
    case "PageUp":
      return toTime(later[page - 1] ?? later.at(-1))
    case "Home":
      return toTime(times[0])
    case "End":
      return toTime(times.at(-1))
    case "ArrowUp":
      return toRow(-1)
    case "ArrowDown":
      return toRow(1)
    default:
      return undefined
  }
}

/** Brings a cursor back into a figure that has lost its row or its time. */
export function withinFigure(rows: readonly CursorRow[], cursor: Cursor, from: number, until: number): Cursor {
  const row = rows.find(({ key }) => key === cursor.row) ?? rows[0]
  return { row: row?.key ?? "", at: Math.min(until, Math.max(from, cursor.at)) }
}
