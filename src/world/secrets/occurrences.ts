// Finds a value in a text, however it is quoted, escaped or indented there. Both are reduced to a plain form, which has
// no quotes or backslashes, decoded escapes, and one space for any white space. These three are `p@ss word` in that form:
//
//     'p@ss word'      p%40ss%20word      \"p\\u0040ss\\nword\"
import { textOfBytes } from "../../core/base/base64.ts"
import type { Span } from "./credentials.ts"

const notPlain = new RegExp(
  [
    String.raw`(?<continuation>\\\r?\n[ \t]*)`,
    String.raw`(?<space>(?:\s|\\{1,8}[nrt]|%(?:25)*(?:20|0[9aAdD])){1,1000})`,
    String.raw`\\{1,8}(?:u(?<unicode>[\da-fA-F]{4})|x(?<byte>[\da-fA-F]{2}))`,
    String.raw`(?<percent>(?:%(?:25)*[\da-fA-F]{2}){1,100})`,
    String.raw`[\\"']`,
  ].join("|"),
  "g",
)

function plainOf({ groups = {} }: RegExpExecArray): string {
  const { space, unicode, byte = unicode, percent } = groups
  if (space !== undefined) return " "
  const bytes = percent?.replaceAll(/%(?:25)*([\da-f]{2})/gi, (_, hex: string) => characterOf(hex))
  const decoded = bytes === undefined ? byte && characterOf(byte) : textOfBytes(bytes)
  return decoded?.replaceAll(/[\\"']/g, "") ?? ""
}

const characterOf = (hex: string): string => String.fromCharCode(Number.parseInt(hex, 16))

const isWordCharacter = (character: string | undefined): boolean => /[\p{L}\d]/u.test(character ?? "")

/** A word, a number or a short value may be part of a longer word by chance. */
const mustStandAlone = (value: string): boolean => value.length < 6 || /^([a-z]{1,14}|\d+)$/i.test(value)

function indexesOf(text: string, value: string): readonly number[] {
  const indexes: number[] = []
  if (value === "") return indexes
  for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + value.length)) indexes.push(at)
  const standsAlone = (at: number): boolean =>
    !(isWordCharacter(text[at - 1]) && isWordCharacter(value[0])) &&
    !(isWordCharacter(text[at + value.length]) && isWordCharacter(value.at(-1)))
  return mustStandAlone(value) ? indexes.filter(standsAlone) : indexes
}

export class SearchableText {
  readonly #text: string
  readonly plain: string
  /** For each character of the plain form, where it begins and ends in the text. */
  readonly #starts: Uint32Array
  readonly #ends: Uint32Array

  constructor(text: string) {
    this.#text = text
    this.#starts = new Uint32Array(text.length)
    this.#ends = new Uint32Array(text.length)
    const parts: string[] = []
    let [read, written] = [0, 0]
    const copyUntil = (end: number): void => {
      parts.push(text.slice(read, end))
      for (; read < end; read++, written++) [this.#starts[written], this.#ends[written]] = [read, read + 1]
    }
    for (const match of text.matchAll(notPlain)) {
      if (match[0] === " ") continue
      copyUntil(match.index)
      const plain = plainOf(match)
      parts.push(plain)
      read += match[0].length
      this.#starts.fill(match.index, written, written + plain.length)
      this.#ends.fill(read, written, written + plain.length)
      written += plain.length
    }
    copyUntil(text.length)
    this.plain = parts.join("")
  }

  /** `plain` is the plain form of `value`. */
  spansOf({ value, plain }: { readonly value: string; readonly plain: string }): readonly Span[] {
    const spans = indexesOf(this.plain, plain).map((at) => ({
      start: this.#starts[at] as number,
      end: this.#ends[at + plain.length - 1] as number,
    }))
    // After a backslash or a percent sign, the value's first characters look like an escape.
    const literal = indexesOf(this.#text, value).filter((at) => /[\\%]/.test(this.#text.slice(Math.max(0, at - 2), at)))
    const isNew = (at: number): boolean => !spans.some(({ start, end }) => start < at + value.length && at < end)
    return [...spans, ...literal.filter(isNew).map((start) => ({ start, end: start + value.length }))]
  }
}

export const plainForm = (value: string): string => new SearchableText(value).plain.trim()
