import type { Candidate } from "../../../worker/protocol/protocol.ts"
import { textWidth } from "./width.ts"

/** The most tab completion candidates that are listed. More would push everything else off the screen. */
const candidatesMax = 200

/** Formats candidates as lines: in columns ordered downwards like `ls`, or one per line if they have descriptions. */
export function listing(candidates: readonly Candidate[], columns: number): readonly string[] {
  const shown = candidates.slice(0, candidatesMax)
  const widest = Math.max(0, ...shown.map(({ text }) => textWidth(text)))
  const lines = shown.some(({ what }) => what)
    ? shown.map(({ text, what = "" }) => cut(what === "" ? text : `${padded(text, widest)}  ${what}`, columns))
    : inColumns(
        shown.map(({ text }) => text),
        widest + 2,
        columns,
      )
  return candidates.length > shown.length ? [...lines, `… ${candidates.length - shown.length} more`] : lines
}

function inColumns(texts: readonly string[], width: number, columns: number): readonly string[] {
  const across = Math.max(1, Math.floor((columns + 2) / width))
  const down = Math.ceil(texts.length / across)
  return Array.from({ length: down }, (_, row) =>
    texts
      .filter((_text, i) => i % down === row)
      .map((text) => padded(text, width))
      .join("")
      .trimEnd(),
  )
}

const padded = (text: string, width: number): string => text + " ".repeat(Math.max(0, width - textWidth(text)))

/** Truncates a line that would wrap and break the columns. */
function cut(text: string, columns: number): string {
  if (textWidth(text) <= columns) return text
  let kept = ""
  for (const character of text) {
    if (textWidth(kept + character) > columns - 1) break
    kept += character
  }
  return `${kept}…`
}
