import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"

/**
 * Formats a value as KYAML, the YAML subset that always uses braces, quotes and commas. Keys keep their order.
 * Upstream: KEP-5295, sigs.k8s.io/yaml/kyaml.
 */
export const toKyaml = (value: Json): string => `---\n${text(value, 0)}\n`

const indentOf = (depth: number): string => "  ".repeat(depth)

function text(value: Json, depth: number): string {
  if (typeof value === "string") return quoted(value, depth + 1)
  if (Array.isArray(value)) return list(value, depth)
  return isObject(value) ? map(value, depth) : JSON.stringify(value)
}

function map(value: JsonObject, depth: number): string {
  const keys = Object.keys(value)
  if (keys.length === 0) return "{}"
  return `{\n${keys.map((key) => `${indentOf(depth + 1)}${needsQuotes(key) ? `"${escaped(key, "\\n")}"` : key}: ${text(value[key] as Json, depth + 1)},\n`).join("")}${indentOf(depth)}}`
}

/**
 * Formats a list. If every item is a list or map, each starts on the same line as the bracket or the end of the
 * previous item. Otherwise each item has its own line.
 */
function list(items: readonly Json[], depth: number): string {
  if (items.length === 0) return "[]"
  if (items.every((item) => typeof item === "object" && item !== null))
    return `[${items.map((item) => text(item, depth)).join(", ")}]`
  return `[\n${items.map((item) => `${indentOf(depth + 1)}${text(item, depth + 1)},\n`).join("")}${indentOf(depth)}]`
}

/**
 * Formats a string in double quotes. A multi-line string gets one output line per line, each ending in a backslash,
 * which makes YAML ignore the line break.
 */
function quoted(value: string, depth: number): string {
  if (!value.includes("\n")) return `"${escaped(value, "\\n")}"`
  const ends = value.endsWith("\n")
  const lines = (ends ? value.slice(0, -1) : value).split("\n")
  // A line that starts with whitespace is prefixed with a backslash, so that YAML keeps the whitespace. Other lines are
  // prefixed with a space to stay aligned.
  const set = lines.map(
    (line, i) =>
      `${indentOf(depth)}${/^\s/u.test(line) ? "\\" : " "}${escaped(line, "")}${i < lines.length - 1 || ends ? "\\n" : ""}\\\n`,
  )
  return `"\\\n${set.join("")}${indentOf(depth)}"`
}

const escapes: Readonly<Record<string, string>> = {
  "\0": "\\0",
  "\x07": "\\a",
  "\b": "\\b",
  "\t": "\\t",
  "\v": "\\v",
  "\f": "\\f",
  "\r": "\\r",
  "\x1b": "\\e",
  '"': '\\"',
  "\\": "\\\\",
  "\x85": "\\N",
  "\xa0": "\\_",
  "\u2028": "\\L",
  "\u2029": "\\P",
}
const printable = /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u

function escaped(value: string, newline: string): string {
  return Array.from(value, (character) => {
    if (character === "\n") return newline
    const known = escapes[character]
    if (known !== undefined || printable.test(character)) return known ?? character
    const code = character.codePointAt(0) as number
    return code < 0x80
      ? `\\x${code.toString(16).padStart(2, "0")}`
      : code < 0x10000
        ? `\\u${code.toString(16).padStart(4, "0")}`
        : `\\U${code.toString(16).padStart(8, "0")}`
  }).join("")
}

/** Whether an unquoted key would be parsed as something other than this string. */
const needsQuotes = (key: string): boolean =>
  !/^[\p{L}\p{N}_](?:[\p{L}\p{N}_./-]*[\p{L}\p{N}_])?$/u.test(key) || parsesAsNonString(key)

const words = /^(?:null|~|true|false|t|f|y|n|yes|no|on|off)$/i
const numbers = /^[-+]?(?:0x[\da-f]+|0o?[0-7]+|0b[01]+|\d+\.?\d*(?:e[-+]?\d+)?|inf(?:inity)?|nan)$/i
const parsesAsNonString = (key: string): boolean =>
  words.test(key) || numbers.test(key.replaceAll("_", "")) || /^\d{4}-\d\d?-\d\d?(?:$|[Tt])/.test(key)
