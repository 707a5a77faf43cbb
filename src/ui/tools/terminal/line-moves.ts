const wordCharacter = /[\p{L}\p{N}\p{M}_]/u

/** The start of the previous word, as for Alt-B. Words consist of letters, digits and underscores. */
export function wordLeft(text: string, at: number): number {
  const skipped = /[^\p{L}\p{N}\p{M}_]*$/u.exec(text.slice(0, at))?.index ?? at
  return /[\p{L}\p{N}\p{M}_]*$/u.exec(text.slice(0, skipped))?.index ?? skipped
}

/** The end of the next word. */
export function wordRight(text: string, at: number): number {
  const rest = text.slice(at)
  const start = rest.search(wordCharacter)
  if (start < 0) return text.length
  const end = rest.slice(start).search(/[^\p{L}\p{N}\p{M}_]/u)
  return end < 0 ? text.length : at + start + end
}

/** The start of the previous word, as for Ctrl-W. Words are separated by whitespace. */
export const startOfShellWord = (text: string, at: number): number => /\S*\s*$/.exec(text.slice(0, at))?.index ?? 0

export const startOfLine = (text: string, at: number): number => (at === 0 ? 0 : text.lastIndexOf("\n", at - 1) + 1)

export function endOfLine(text: string, at: number): number {
  const end = text.indexOf("\n", at)
  return end < 0 ? text.length : end
}

/** The same column in the line above, or that line's end; undefined in the first line. */
export function lineAbove(text: string, at: number): number | undefined {
  const start = startOfLine(text, at)
  if (start === 0) return undefined
  const above = startOfLine(text, start - 1)
  return Math.min(above + (at - start), start - 1)
}

export function lineBelow(text: string, at: number): number | undefined {
  const end = endOfLine(text, at)
  if (end === text.length) return undefined
  return Math.min(end + 1 + (at - startOfLine(text, at)), endOfLine(text, end + 1))
}
