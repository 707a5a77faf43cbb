import type { RE2JS } from "re2js"
import { isRe2SyntaxError, loadRe2 } from "../../base/re2.on-demand.ts"
import { memoised } from "../../base/memo.ts"
import { listOf, noOverload, NoValue, type Spend, type Value } from "../values.ts"

/** A library function. A method's receiver is the first argument. */
export type LibraryFunction = (args: readonly Value[], spend: Spend) => Value

export const textOf = (value: Value | undefined): string => {
  if (typeof value !== "string") throw noOverload()
  return value
}
export const intOf = (value: Value | undefined): number => {
  if (typeof value !== "bigint") throw noOverload()
  return Number(value)
}

/** CEL indexes strings by code point, not by UTF-16 code unit. */
const charactersOf = (value: Value | undefined): readonly string[] => Array.from(textOf(value))

const within = (index: number, length: number): number => {
  if (index < 0 || index > length) throw new NoValue(`index out of range: ${index}`)
  return index
}

/**
 * Compiles a regular expression. Results are cached, because scenario goals and admission policies evaluate the same
 * few patterns repeatedly.
 */
const compiled = memoised((pattern) => loadRe2().compile(pattern), 100)

function regexOf(pattern: string): RE2JS {
  try {
    return compiled(pattern)
  } catch (error) {
    if (isRe2SyntaxError(error)) throw new NoValue(error.message)
    throw error
  }
}

/** The syntax error in a regular expression, if any. */
export function regexError(pattern: string): string | undefined {
  try {
    regexOf(pattern)
    return undefined
  } catch (error) {
    if (error instanceof NoValue) return error.message
    throw error
  }
}

const onTexts =
  (run: (text: string, other: string) => Value): LibraryFunction =>
  ([text, other]) =>
    run(textOf(text), textOf(other))

function indexIn([text, part, from]: readonly Value[], last: boolean, spend: Spend): Value {
  const [characters, needle] = [charactersOf(text), charactersOf(part)]
  spend((characters.length * needle.length) / 1_000)
  const start = from === undefined ? (last ? characters.length : 0) : within(intOf(from), characters.length)
  const fits = (i: number): boolean => needle.every((character, j) => characters[i + j] === character)
  const places = characters.length - needle.length
  for (let i = last ? Math.min(start, places) : start; last ? i >= 0 : i <= places; i += last ? -1 : 1)
    if (fits(i)) return BigInt(i)
  return -1n
}

function substring([text, from, to]: readonly Value[]): Value {
  const characters = charactersOf(text)
  const start = within(intOf(from), characters.length)
  const end = to === undefined ? characters.length : within(intOf(to), characters.length)
  if (start > end) throw new NoValue(`invalid substring range. start: ${start}, end: ${end}`)
  return characters.slice(start, end).join("")
}

function replace([text, old, by, count]: readonly Value[], spend: Spend): Value {
  const parts = textOf(text).split(textOf(old))
  spend((parts.length * textOf(by).length) / 10)
  const times = count === undefined || intOf(count) < 0 ? parts.length : intOf(count)
  return parts.reduce(
    (whole, part, i) => (i === 0 ? part : `${whole}${i <= times ? textOf(by) : textOf(old)}${part}`),
    "",
  )
}

function split([text, between, limit]: readonly Value[]): Value {
  const parts = textOf(text).split(textOf(between))
  const most = limit === undefined ? -1 : intOf(limit)
  if (most < 0 || parts.length <= most) return listOf(parts)
  return listOf(most === 0 ? [] : [...parts.slice(0, most - 1), parts.slice(most - 1).join(textOf(between))])
}

/** The first `most` matches of a pattern, or all of them if `most` is negative. */
function found(text: string, pattern: string, most: number, spend: Spend): readonly string[] {
  const expression = regexOf(pattern)
  const parts: string[] = []
  spend((text.length * expression.programSize()) / 1_000)
  for (const [part] of most === 0 ? [] : expression.matchAll(text)) {
    parts.push(part)
    if (parts.length === most) break
  }
  return parts
}

const spaces = /^[\s\u0085]+|[\s\u0085]+$/g

/** String functions. https://pkg.go.dev/github.com/google/cel-go/ext#Strings */
export const stringFunctions: Readonly<Record<string, LibraryFunction>> = {
  contains: onTexts((text, part) => text.includes(part)),
  startsWith: onTexts((text, part) => text.startsWith(part)),
  endsWith: onTexts((text, part) => text.endsWith(part)),
  matches([text, pattern], spend) {
    const expression = regexOf(textOf(pattern))
    spend((textOf(text).length * expression.programSize()) / 1_000)
    return expression.test(textOf(text))
  },
  find: ([text, pattern], spend) => found(textOf(text), textOf(pattern), 1, spend)[0] ?? "",
  findAll: ([text, pattern, most], spend) =>
    listOf(found(textOf(text), textOf(pattern), most === undefined ? -1 : intOf(most), spend)),
  charAt: ([text, at]) => charactersOf(text)[within(intOf(at), charactersOf(text).length)] ?? "",
  substring,
  replace,
  split,
  lowerAscii: ([text]) => textOf(text).replaceAll(/[A-Z]+/g, (part) => part.toLowerCase()),
  upperAscii: ([text]) => textOf(text).replaceAll(/[a-z]+/g, (part) => part.toUpperCase()),
  trim: ([text]) => textOf(text).replaceAll(spaces, ""),
  "strings.quote": ([text]) => JSON.stringify(textOf(text)),
}

export const indexOfText: LibraryFunction = (args, spend) => indexIn(args, false, spend)
export const lastIndexOfText: LibraryFunction = (args, spend) => indexIn(args, true, spend)
