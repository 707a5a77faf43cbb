import { eastAsianWidth } from "get-east-asian-width"

const zeroWidth = /^[\p{Mn}\p{Me}\p{Cf}\p{Cc}]$/u

/** The columns that a character occupies. xterm uses the same function, so both agree on the cursor's position. */
export function characterWidth(codePoint: number): 0 | 1 | 2 {
  if (codePoint >= 0x20 && codePoint < 0x7f) return 1
  // Joiners, combining marks and other format characters have no width, except for the soft hyphen (U+00AD), which is
  // drawn. Each of the two code points of a flag emoji also has its own width.
  if (codePoint !== 0xad && zeroWidth.test(String.fromCodePoint(codePoint))) return 0
  return eastAsianWidth(codePoint) === 2 ? 2 : 1
}

const segmenter = new Intl.Segmenter(undefined, { granularity: "grapheme" })

/** Splits text into user-perceived characters. An emoji of several code points counts as one. */
export const graphemes = (text: string): readonly string[] =>
  Array.from(segmenter.segment(text), ({ segment }) => segment)

/** The start of the character before this index. */
export function before(text: string, at: number): number {
  if (at <= 0) return 0
  const from = at < 2 ? 0 : text.lastIndexOf("\n", at - 2) + 1
  return at - (graphemes(text.slice(from, at)).at(-1) ?? "").length
}

/** The end of the character at this index. */
export function after(text: string, at: number): number {
  const end = text.indexOf("\n", at + 1)
  return at + (graphemes(text.slice(at, end < 0 ? undefined : end))[0] ?? "").length
}

/** The columns that a single line of text occupies. */
export function textWidth(text: string): number {
  let width = 0
  for (const character of text) width += characterWidth(character.codePointAt(0) ?? 0)
  return width
}
