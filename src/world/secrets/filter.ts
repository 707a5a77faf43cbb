// Takes private values out of texts: those that will run again, and those that will only be read.
import { base64Url } from "../../core/base/base64.ts"
import { fileBytesOf } from "../../core/base/binary-text.ts"
import { credentialsIn, type Span } from "./credentials.ts"
import { base64Run, decoded, encoded, isBase64, mapTexts, textsIn } from "./encoded-texts.ts"
import { plainForm, SearchableText } from "./occurrences.ts"
import { privateValuesIn, type PrivateValue } from "./private-values.ts"

interface Replacement extends Span {
  readonly text: string
}

interface Entry extends PrivateValue {
  readonly placeholder: string
}

/** A message may quote a long value without its middle or its end. */
const partLength = 16
const partsMax = 200
/** The least that is recognized of a value that is cut off, and of one of its lines. */
const fragmentLengthMin = 4

export class SecretFilter {
  readonly #entries: readonly Entry[]

  /** The filter for the Secrets and passwords that are written in some texts. */
  static of(...texts: readonly string[]): SecretFilter {
    const decodedTexts = texts.flatMap(textsIn)
    return new SecretFilter(privateValuesIn(decodedTexts), decodedTexts)
  }

  /** No placeholder is a word that `texts` already have. */
  constructor(values: readonly PrivateValue[], texts: readonly string[]) {
    const taken = new Set(texts.flatMap((text) => text.match(/hidden\d+|90000\d{3}/g) ?? []))
    let number = 0
    this.#entries = values.map((each) => {
      let placeholder = placeholderFor(each.value, ++number)
      while (taken.has(placeholder)) placeholder = placeholderFor(each.value, ++number)
      return { ...each, placeholder }
    })
  }

  /** Where the values come from, such as "Secret db". */
  get sources(): readonly string[] {
    return [...new Set(this.#entries.map(({ source }) => source))]
  }

  /** For a manifest or a command. Each value gets the same placeholder everywhere, in the encoding that it had. */
  replace(text: string): string {
    if (this.#entries.length === 0) return text
    const changed = mapTexts(text, (plain) => withReplacements(plain, this.#occurrences(plain)))
    return withReplacements(changed, this.#encodedOccurrences(changed))
  }

  /** For a message. */
  hide(text: string): string {
    const replacements = this.#privateSpans(text).map((span) => ({ ...span, text: "[hidden]" }))
    return withReplacements(text, replacements).replaceAll(/(\[hidden\]){2,}/g, "$1")
  }

  /** For the pieces of text of an image, whose lengths must stay. A value may be wrapped from one piece to the next. */
  mask(pieces: readonly string[]): readonly string[] {
    const characters = pieces.map((piece) => piece.split(""))
    for (const separator of ["\n", ""]) {
      const spans = this.#privateSpans(pieces.join(separator))
      let offset = 0
      for (const piece of characters) {
        for (const { start, end } of spans) piece.fill("•", Math.max(0, start - offset), Math.max(0, end - offset))
        offset += piece.length + separator.length
      }
    }
    return characters.map((piece) => piece.join(""))
  }

  /** The parts of a displayed text that show a value, or enough of one. They may overlap. */
  #privateSpans(text: string): readonly Span[] {
    if (this.#entries.length === 0) return []
    const runs = [...text.matchAll(base64Run)]
      .filter(([run]) => run.length >= 8 && this.replace(run) !== run)
      .map(({ 0: run, index }) => ({ start: index, end: index + run.length }))
    return [...this.#occurrences(text), ...this.#encodedOccurrences(text), ...runs, ...this.#fragments(text)]
  }

  #occurrences(text: string): readonly Replacement[] {
    const searchable = new SearchableText(text)
    const anywhere = this.#entries
      .filter(({ isWord }) => !isWord)
      .flatMap((entry) => searchable.spansOf(entry).map((span) => ({ ...span, text: entry.placeholder })))
    return [...anywhere, ...asPasswords(text, this.#entries)]
  }

  /** Base64 that `mapTexts` does not recognize, because it has no padding or is joined to other characters. */
  #encodedOccurrences(text: string): readonly Replacement[] {
    return this.#entries
      .filter(({ isWord }) => !isWord)
      .flatMap(({ value, placeholder }) =>
        [
          encoded,
          (plain: string) => base64Url(fileBytesOf(plain)),
          (plain: string) => encoded(plain).replace(/=+$/, ""),
        ].flatMap((encode) =>
          spansOfLiteral(text, encode(value)).map((span) => ({ ...span, text: encode(placeholder) })),
        ),
      )
  }

  #fragments(text: string): readonly Span[] {
    const searchable = new SearchableText(text)
    const cuts = [...text.matchAll(/…|\.\.\./g)].map(({ index }) => index)
    return this.#entries
      .filter(({ isWord }) => !isWord)
      .flatMap(({ value }) => [
        ...fragmentsOf(value).flatMap((each) => searchable.spansOf({ value: each, plain: plainForm(each) })),
        ...cuts.flatMap((end) => beginningBefore(text, end, value) ?? []),
      ])
  }
}

/** A number stays a number, and valid base64 stays valid, so that the API server accepts and refuses the same objects. */
function placeholderFor(value: string, number: number): string {
  if (/^\d+$/.test(value)) return String(90_000_000 + number)
  return `hidden${String(number).padStart(isBase64(value.replaceAll(/\s/g, "")) ? 2 : 1, "0")}`
}

/** Here even a common word is private, and a value need not stand alone, as after `mysql -p`. */
function asPasswords(text: string, entries: readonly Entry[]): readonly Replacement[] {
  // The decoded `auth` of registry credentials.
  const login = /^[\w.@-]+:(\S+)$/.exec(text)?.[1]
  const logins = login === undefined ? [] : [{ value: login, start: text.length - login.length, end: text.length }]
  return [...credentialsIn(text), ...logins].flatMap(({ value, start, end }) => {
    const entryOf = (written: string): Entry | undefined => {
      const form = plainForm(written)
      return entries.find(({ plain }) => plain === form)
    }
    const entry = entryOf(value)
    if (entry) return { start, end, text: entry.placeholder }
    const plain = isBase64(value) ? decoded(value) : ""
    const encodedEntry = entryOf(plain)
    return encodedEntry
      ? { start, end, text: encoded(encodedEntry.placeholder + (plain.endsWith("\n") ? "\n" : "")) }
      : []
  })
}

function spansOfLiteral(text: string, literal: string): readonly Span[] {
  const spans: Span[] = []
  // Fewer digits would be found in other base64 by chance.
  if (literal.length < 8) return spans
  for (let at = text.indexOf(literal); at >= 0; at = text.indexOf(literal, at + literal.length))
    spans.push({ start: at, end: at + literal.length })
  return spans
}

function fragmentsOf(value: string): readonly string[] {
  const lines = value.includes("\n") ? value.split("\n").map((line) => line.trim()) : []
  const count = value.length < 2 * partLength || /\s/.test(value) ? 0 : Math.floor(value.length / partLength)
  const parts = Array.from({ length: Math.min(partsMax, count) }, (_, i) =>
    value.slice(i * partLength, (i + 1) * partLength),
  )
  return [...lines.slice(0, partsMax), ...parts].filter((each) => plainForm(each).length >= fragmentLengthMin)
}

/** The longest beginning of `value` that ends at `end`. */
function beginningBefore(text: string, end: number, value: string): Span | undefined {
  for (let length = Math.min(value.length, end, partsMax); length >= fragmentLengthMin; length--)
    if (text.startsWith(value.slice(0, length), end - length)) return { start: end - length, end }
  return undefined
}

/** Of overlapping replacements, the first and longest is used, and takes the place of them all. */
function withReplacements(text: string, replacements: readonly Replacement[]): string {
  let [result, at] = ["", 0]
  for (const { start, end, text: replacement } of replacements.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    if (start >= at) result += text.slice(at, start) + replacement
    at = Math.max(at, end)
  }
  return result + text.slice(at)
}
