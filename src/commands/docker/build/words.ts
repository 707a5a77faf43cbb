// Quotes and variables in a Dockerfile's arguments. Upstream: BuildKit's frontend/dockerfile/shell.
import { BuildError } from "./dockerfile.ts"

export type Variables = Readonly<Record<string, string>>

const lengthMax = 100_000

const quoted = String.raw`'[^']*'|"(?:\\[^]|[^"\\])*"`
const variable = String.raw`\$(?:\w+|\{(?:[^{}]|\{[^{}]*\})*\})`
const wordPattern = new RegExp(String.raw`(?:${quoted}|\\[^]|${variable}|\S)+`, "g")
const partPattern = new RegExp(String.raw`${quoted}|\\[^]|${variable}|["']`, "g")
const partInQuotes = new RegExp(String.raw`\\["$\\]|${variable}`, "g")

/** Splits at the spaces outside quotes, and keeps the quotes. */
export const splitWords = (text: string): readonly string[] => text.match(wordPattern) ?? []

/** Removes quotes and escapes, and replaces variables. */
export const expand = (word: string, variables: Variables): string =>
  replaceParts(word, partPattern, (part) => {
    if (part === '"' || part === "'") {
      const quote = part === '"' ? "double-quote" : "single-quote"
      throw new BuildError(
        `failed to process "${word}": unexpected end of statement while looking for matching ${quote}`,
      )
    }
    if (part.startsWith("'")) return part.slice(1, -1)
    return part.startsWith('"') ? expandInQuotes(part.slice(1, -1), variables) : valueOf(part, variables)
  })

/** Replaces variables, and leaves quotes as they are. */
export const expandInQuotes = (text: string, variables: Variables): string =>
  replaceParts(text, partInQuotes, (part) => valueOf(part, variables))

function replaceParts(text: string, pattern: RegExp, replace: (part: string) => string): string {
  let length = 0
  return text.replaceAll(pattern, (part) => {
    const value = replace(part)
    length += value.length
    if (length > lengthMax) throw new BuildError(`a value of more than ${lengthMax} characters is not simulated`)
    return value
  })
}

/** `part` is an escaped character, $NAME, or ${NAME} with an optional modifier. */
function valueOf(part: string, variables: Variables): string {
  if (part.startsWith("\\")) return part.slice(1)
  const body = part.startsWith("${") ? part.slice(2, -1) : part.slice(1)
  const [, name, colon, modifier, word = ""] = /^(\w+)(?:(:?)([-+?])([^]*))?$/.exec(body) ?? []
  if (name === undefined) throw new BuildError(`the substitution ${part} is not simulated`)
  const value = Object.hasOwn(variables, name) ? variables[name] : undefined
  const isSet = value !== undefined && !(colon && value === "")
  if (modifier === "+") return isSet ? expand(word, variables) : ""
  if (modifier === "?" && !isSet) throw new BuildError(`${name}: ${word || "is not allowed to be unset"}`)
  return modifier === "-" && !isSet ? expand(word, variables) : (value ?? "")
}
