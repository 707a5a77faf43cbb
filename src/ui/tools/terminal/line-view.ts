import { foundText, type LineState } from "./line-editor.ts"
import { characterWidth } from "./width.ts"

/** The layout of the drawn line, which is needed to redraw it. */
export interface Drawn {
  readonly rows: number
  /** The cursor's row, counted from the line's first row. */
  readonly cursorRow: number
}

export const notDrawn: Drawn = { rows: 1, cursorRow: 0 }

/** The prompt of continuation lines. */
export const continuationPrompt = "> "

interface Row {
  readonly text: string
  /** Whether the row is full, so that the terminal wraps it automatically. */
  readonly full: boolean
}

/** The prompt and text to display. During a search, the text is its match. */
function shownLine(
  prompt: string,
  state: LineState,
): { readonly prompt: string; readonly text: string; readonly cursor: number } {
  const { search, text, cursor } = state
  if (!search) return { prompt, text, cursor }
  const found = foundText(state, search)
  const place = found === text && search.query === "" ? cursor : found.indexOf(search.query)
  return {
    prompt: `(${search.failed ? "failed " : ""}reverse-i-search)\`${search.query}': `,
    text: found,
    cursor: place < 0 ? found.length : place,
  }
}

/**
 * Returns the escape sequences that redraw a line, and its new layout. Rows that do not fit on the screen are omitted.
 */
export function drawLine(
  drawn: Drawn,
  prompt: string,
  state: LineState,
  columns: number,
  screenRows: number,
): { readonly data: string; readonly drawn: Drawn } {
  const shown = shownLine(prompt, state)
  const { rows, cursor } = layOut(shown, columns)
  const first = Math.max(0, Math.min(cursor.row - screenRows + 1, rows.length - screenRows))
  const seen = rows.slice(first, Math.max(first + screenRows, cursor.row + 1))
  const written = seen.map(({ text, full }, i) => (full || i === seen.length - 1 ? text : `${text}\r\n`)).join("")
  const up = seen.length - 1 - (cursor.row - first)
  return {
    data: `${eraseLine(drawn)}${written}${up > 0 ? `\x1b[${up}A` : ""}\r${cursor.column > 0 ? `\x1b[${cursor.column}C` : ""}`,
    drawn: { rows: seen.length, cursorRow: cursor.row - first },
  }
}

/** Erases a line, and leaves the cursor where it began. */
export const eraseLine = ({ cursorRow }: Drawn): string => `${cursorRow > 0 ? `\x1b[${cursorRow}A` : ""}\r\x1b[J`

/** Moves the cursor below a line, which stays on the screen. */
export const leaveLine = ({ rows, cursorRow }: Drawn): string =>
  `${rows - 1 > cursorRow ? `\x1b[${rows - 1 - cursorRow}B` : ""}\r\n`

type Shown = ReturnType<typeof shownLine>

function layOut(
  { prompt, text, cursor }: Shown,
  columns: number,
): { readonly rows: readonly Row[]; readonly cursor: { readonly row: number; readonly column: number } } {
  const rows: Row[] = []
  let place: { readonly row: number; readonly column: number } | undefined
  let row = ""
  let column = 0
  const end = (full: boolean): void => {
    // The terminal wraps a full row only when a character follows, so write at least a space.
    rows.push({ text: row === "" && rows.at(-1)?.full ? " " : row, full })
    row = ""
    column = 0
  }
  const makeRoom = (width: number): void => {
    if (column + width > columns) end(true)
  }
  const put = (text: string): void => {
    for (const character of text) {
      const width = characterWidth(character.codePointAt(0) ?? 0)
      makeRoom(width)
      row += character
      column += width
    }
  }
  put(prompt)
  let at = 0
  for (const character of text) {
    if (at >= cursor && !place) {
      makeRoom(Math.max(1, character === "\n" ? 0 : characterWidth(character.codePointAt(0) ?? 0)))
      place = { row: rows.length, column }
    }
    if (character === "\n") {
      end(false)
      put(continuationPrompt)
    } else put(character)
    at += character.length
  }
  makeRoom(1)
  place ??= { row: rows.length, column }
  end(false)
  return { rows, cursor: place }
}
