// Sprig's string, encoding, path and regular expression functions. https://helm.sh/docs/chart_template_guide/function_list/
import { sha1 } from "@noble/hashes/legacy.js"
import { sha256, sha512 } from "@noble/hashes/sha2.js"
import { bytesToHex } from "@noble/hashes/utils.js"
import type { RE2JS } from "re2js"
import { loadRe2 } from "../../../core/base/re2.on-demand.ts"
import { byText } from "../../../core/api/go-json.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import { base64OfBytes, bytesIn } from "../../../core/base/base64.ts"
import { byteArrayOf, fileBytesOf, fileTextOf } from "../../../core/base/binary-text.ts"
import { cleanBaseName, directoryName, joinPath } from "../../../machine/command-kit/paths.ts"
import { isBase64 } from "../../../machine/command-kit/go-template/functions.ts"
import {
  anyValue,
  CallError,
  fixed,
  int,
  isList,
  isNil,
  string,
  unwrapped,
  valueText,
  variadic,
  type Functions,
  type Value,
} from "../../../machine/command-kit/go-template/values.ts"
import { compileRegexp } from "../../../machine/command-kit/regexp.ts"

const lengthMax = 10_000_000

function checkLength(length: number): void {
  if (length > lengthMax) throw new CallError(`more than ${lengthMax} characters are not simulated`)
}

function replace(old: string, replacement: string, text: string): string {
  const parts = old === "" ? ["", ...Array.from(text), ""] : text.split(old)
  checkLength((parts.length - 1) * replacement.length)
  return parts.join(replacement)
}

/** Breaks lines at the last space that fits. A longer word is cut only if `cutsWords`. */
function wrap(width: number, newline: string, text: string, cutsWords: boolean): string {
  const [length, lines] = [Math.max(1, width), [] as string[]]
  let at = 0
  while (text.length - at > length) {
    const space = text.slice(at, at + length + 1).lastIndexOf(" ")
    const end = space >= 0 ? at + space : cutsWords ? at + length : text.indexOf(" ", at)
    if (end < 0) break
    if (text[at] !== " ") lines.push(text.slice(at, end))
    at = text[at] === " " ? at + 1 : text[end] === " " ? end + 1 : end
  }
  checkLength(lines.length * newline.length)
  return [...lines, text.slice(at)].join(newline || "\n")
}

function adler32(text: string): string {
  const modulus = 65_521
  let [low, high] = [1, 0]
  for (const byte of byteArrayOf(text)) {
    low = (low + byte) % modulus
    high = (high + low) % modulus
  }
  return String(high * 65_536 + low)
}

function repeat(count: number, text: string): string {
  if (count < 0) throw new CallError("strings: negative Repeat count")
  checkLength(count * text.length)
  return text.repeat(count)
}

function indent(width: number, text: string): string {
  const padding = repeat(width, " ")
  return padding + replace("\n", `\n${padding}`, text)
}

function trimAll(characters: string, text: string): string {
  const all = Array.from(text)
  const isKept = (character: string): boolean => !characters.includes(character)
  return all.slice(Math.max(0, all.findIndex(isKept)), all.findLastIndex(isKept) + 1).join("")
}

const textsOf = (values: readonly Value[]): string[] => values.filter((value) => !isNil(value)).map(valueText)

function toStrings(wrapped: Value): string[] {
  const value = unwrapped(wrapped)
  return textsOf(isList(value) ? value : [value])
}

const wordsOf = (text: string): string[] =>
  text
    .replaceAll(/([a-z\d])([A-Z])/g, "$1 $2")
    .replaceAll(/([A-Z])([A-Z][a-z])/g, "$1 $2")
    .split(/[ _-]/)

const capitalized = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1)

const numbered = (parts: readonly string[]): Value => Object.fromEntries(parts.map((part, i) => [`_${i}`, part]))

function splitAtMost(separator: string, count: number, text: string): string[] {
  const parts = text.split(separator)
  if (count < 0 || parts.length <= count) return parts
  return count === 0 ? [] : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)]
}

interface Match {
  readonly start: number
  readonly end: number
  readonly text: string
  /** The match with `$1` and `${name}` in a replacement filled in. */
  readonly replacement: string
}

const regexp = (pattern: string): RE2JS => compileRegexp(pattern, (reason) => new CallError(reason))

function matchesOf(pattern: string, text: string, replacement = ""): Match[] {
  const compiled = regexp(pattern)
  const matcher = compiled.matcher(text)
  const group = (name: string): string => {
    if (/^\d+$/.test(name)) return Number(name) <= matcher.groupCount() ? (matcher.group(Number(name)) ?? "") : ""
    return Object.hasOwn(compiled.namedGroups(), name) ? (matcher.group(name) ?? "") : ""
  }
  const matches: Match[] = []
  while (matcher.find()) {
    const [start, end] = [matcher.start(), matcher.end()]
    // Go ignores an empty match directly after another match.
    if (start === end && matches.at(-1)?.end === start) continue
    const expanded = replacement.replaceAll(/\$(\$|\w+|\{\w+\})/g, (_, name: string) =>
      name === "$" ? name : group(name.replaceAll(/[{}]/g, "")),
    )
    checkLength(matches.length * expanded.length)
    matches.push({ start, end, text: text.slice(start, end), replacement: expanded })
  }
  return matches
}

/** The texts between matches. */
const gaps = (text: string, matches: readonly Match[]): string[] =>
  [...matches, undefined].map((match, i) => text.slice(matches[i - 1]?.end ?? 0, match?.start))

function replaceMatches(pattern: string, text: string, replacement: string): string {
  const matches = matchesOf(pattern, text, replacement)
  return gaps(text, matches)
    .map((gap, i) => gap + (matches[i]?.replacement ?? ""))
    .join("")
}

const atMost = <T>(items: readonly T[], count: number): readonly T[] => (count < 0 ? items : items.slice(0, count))

const digest = (hash: (bytes: Uint8Array) => Uint8Array) =>
  fixed([string], (text) => bytesToHex(hash(byteArrayOf(text))))

const pathFunctions: Functions = {
  base: fixed([string], cleanBaseName),
  dir: fixed([string], directoryName),
  clean: fixed([string], joinPath),
  ext: fixed([string], (path) => /\.[^./]*$/.exec(path)?.[0] ?? ""),
  isAbs: fixed([string], (path) => path.startsWith("/")),
}

export const textFunctions: Functions = {
  trim: fixed([string], (text) => text.trim()),
  trimAll: fixed([string, string], trimAll),
  trimall: fixed([string, string], trimAll),
  trimPrefix: fixed([string, string], (prefix, text) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)),
  trimSuffix: fixed([string, string], (suffix, text) =>
    text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  ),
  upper: fixed([string], (text) => text.toUpperCase()),
  lower: fixed([string], (text) => text.toLowerCase()),
  title: fixed([string], (text) => text.replaceAll(/[\p{L}\d_]+/gu, capitalized)),
  untitle: fixed([string], (text) => text.replaceAll(/(?<!\S)\S/g, (first) => first.toLowerCase())),
  snakecase: fixed([string], (text) => wordsOf(text).join("_").toLowerCase()),
  kebabcase: fixed([string], (text) => wordsOf(text).join("-").toLowerCase()),
  camelcase: fixed([string], (text) => text.split(/[ _-]/).map(capitalized).join("")),
  nospace: fixed([string], (text) => text.replaceAll(/\s/g, "")),
  repeat: fixed([int, string], repeat),
  substr: fixed([int, int, string], (start, end, text) => text.slice(Math.max(0, start), end < 0 ? undefined : end)),
  trunc: fixed([int, string], (length, text) => (length < 0 ? text.slice(length) : text.slice(0, length))),
  abbrev: fixed([int, string], (width, text) =>
    width < 4 || text.length <= width ? text : `${text.slice(0, width - 3)}...`,
  ),
  contains: fixed([string, string], (part, text) => text.includes(part)),
  hasPrefix: fixed([string, string], (prefix, text) => text.startsWith(prefix)),
  hasSuffix: fixed([string, string], (suffix, text) => text.endsWith(suffix)),
  quote: variadic([], anyValue, (...values) => textsOf(values).map(goQuote).join(" ")),
  squote: variadic([], anyValue, (...values) =>
    textsOf(values)
      .map((text) => `'${text}'`)
      .join(" "),
  ),
  cat: variadic([], anyValue, (...values) => textsOf(values).join(" ")),
  indent: fixed([int, string], indent),
  nindent: fixed([int, string], (width, text) => `\n${indent(width, text)}`),
  replace: fixed([string, string, string], replace),
  wrap: fixed([int, string], (width, text) => wrap(width, "\n", text, false)),
  wrapWith: fixed([int, string, string], (width, newline, text) => wrap(width, newline, text, true)),
  initials: fixed([string], (text) => text.replaceAll(/\s*(\S)\S*\s*/gu, "$1")),
  swapcase: fixed([string], (text) =>
    text.replaceAll(/(\p{Lu})|\p{Ll}/gu, (letter, upper) => (upper ? letter.toLowerCase() : letter.toUpperCase())),
  ),
  hello: fixed([], () => "Hello!"),
  plural: fixed([string, string, int], (one, many, count) => (count === 1 ? one : many)),
  toString: fixed([anyValue], valueText),
  toStrings: fixed([anyValue], toStrings),
  join: fixed([string, anyValue], (separator, list) => toStrings(list).join(separator)),
  sortAlpha: fixed([anyValue], (list) => toStrings(list).toSorted(byText)),
  splitList: fixed([string, string], (separator, text) => text.split(separator)),
  split: fixed([string, string], (separator, text) => numbered(text.split(separator))),
  splitn: fixed([string, int, string], (separator, count, text) => numbered(splitAtMost(separator, count, text))),

  b64enc: fixed([string], (text) => base64OfBytes(fileBytesOf(text))),
  b64dec: fixed([string], (text) => {
    const digits = text.replaceAll(/[\r\n]/g, "")
    if (isBase64(digits)) return fileTextOf(bytesIn(digits))
    // Sprig returns the error's message as the result.
    const illegal = digits.search(/[^A-Za-z\d+/=]/)
    return `illegal base64 data at input byte ${illegal < 0 ? digits.length - (digits.length % 4) : illegal}`
  }),
  adler32sum: fixed([string], adler32),
  sha1sum: digest(sha1),
  sha256sum: digest(sha256),
  sha512sum: digest(sha512),

  ...pathFunctions,
  ...Object.fromEntries(Object.entries(pathFunctions).map(([name, each]) => [`os${capitalized(name)}`, each])),

  regexMatch: fixed([string, string], (pattern, text) => regexp(pattern).matcher(text).find()),
  regexFind: fixed([string, string], (pattern, text) => matchesOf(pattern, text)[0]?.text ?? ""),
  regexFindAll: fixed([string, string, int], (pattern, text, count) =>
    atMost(matchesOf(pattern, text), count).map((match) => match.text),
  ),
  regexReplaceAll: fixed([string, string, string], replaceMatches),
  regexReplaceAllLiteral: fixed([string, string, string], (pattern, text, literal) =>
    gaps(text, matchesOf(pattern, text)).join(literal),
  ),
  regexSplit: fixed([string, string, int], (pattern, text, count) =>
    count === 0 ? [] : gaps(text, atMost(matchesOf(pattern, text), count - 1)),
  ),
  regexQuoteMeta: fixed([string], (text) => loadRe2().quote(text)),
}
