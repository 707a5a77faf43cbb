// Command-line flags, parsed as the Kubernetes components do. Upstream: spf13/pflag.
import { goQuote } from "../../core/api/go-text.ts"
import { parseDuration } from "../../core/base/duration.ts"
import { refusal, success, type Result } from "../../core/base/result.ts"
import type { Micros } from "../../core/base/time.ts"

/** A `list` is comma-separated, and adds to its earlier occurrences. For other types the last occurrence wins. */
export type FlagType = "bool" | "int" | "float" | "duration" | "string" | "list"

export type FlagTable = ReadonlyMap<string, FlagType>

/** Builds a table of flag types from a whitespace-separated list of names per type. */
export const flagTable = (names: Readonly<Partial<Record<FlagType, string>>>): FlagTable =>
  new Map(
    Object.entries(names).flatMap(([type, list]) =>
      list
        .trim()
        .split(/\s+/)
        .map((name) => [name, type as FlagType] as const),
    ),
  )

const trueWords = ["1", "t", "T", "true", "TRUE", "True"]
const falseWords = ["0", "f", "F", "false", "FALSE", "False"]
const shorthands: Readonly<Record<string, string>> = { v: "v", h: "help" }

/** The flags that were given. It remembers which of them were read, so that the rest can be reported as not simulated. */
export class Flags {
  readonly #values: ReadonlyMap<string, string>
  readonly #read = new Set<string>()
  /** The words that are not flags. */
  readonly positional: readonly string[]

  constructor(values: ReadonlyMap<string, string>, positional: readonly string[]) {
    this.#values = values
    this.positional = positional
  }

  text(name: string): string | undefined {
    this.#read.add(name)
    return this.#values.get(name)
  }

  bool(name: string): boolean | undefined {
    const text = this.text(name)
    return text === undefined ? undefined : trueWords.includes(text)
  }

  number(name: string): number | undefined {
    const text = this.text(name)
    return text === undefined ? undefined : Number(text)
  }

  duration(name: string): Micros | undefined {
    const text = this.text(name)
    return text === undefined ? undefined : parseDuration(text)
  }

  list(name: string): readonly string[] | undefined {
    return this.text(name)
      ?.split(",")
      .filter((item) => item !== "")
  }

  /** Marks flags as read if their value matches the simulated behaviour. */
  assume(values: Readonly<Record<string, string>>): void {
    for (const [name, value] of Object.entries(values)) if (this.#values.get(name) === value) this.#read.add(name)
  }

  /** The flags that nothing has read, each as `--name`. */
  unread(): readonly string[] {
    return [...this.#values.keys()].filter((name) => !this.#read.has(name)).map((name) => `--${name}`)
  }
}

/** Parses the words after the program's name. */
export function parseFlags(words: readonly string[], table: FlagTable): Result<Flags> {
  const values = new Map<string, string>()
  const positional: string[] = []
  const rest = [...words]
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === "--") positional.push(...rest.splice(0))
    else if (!/^-./.test(word)) positional.push(word)
    else {
      const flag = splitFlag(word)
      if (!flag.ok) return flag
      const { name, inline } = flag.value
      const type = table.get(name)
      if (!type) return refusal(`unknown flag: --${name}`)
      const value = inline ?? (type === "bool" ? "true" : rest.shift())
      if (value === undefined) return refusal(`flag needs an argument: ${word}`)
      const problem = valueError(type, value)
      if (problem) return refusal(invalidArgument(name, value, problem))
      values.set(name, type === "list" && values.has(name) ? `${values.get(name)},${value}` : value)
    }
  }
  return success(new Flags(values, positional))
}

export const invalidArgument = (name: string, value: string, problem: string): string =>
  `invalid argument ${goQuote(value)} for "--${name}" flag: ${problem}`

function splitFlag(word: string): Result<{ readonly name: string; readonly inline: string | undefined }> {
  if (!word.startsWith("--")) {
    const name = shorthands[word.charAt(1)]
    if (!name) return refusal(`unknown shorthand flag: '${word.charAt(1)}' in ${word}`)
    return success({ name, inline: word.length > 2 ? word.slice(2).replace(/^=/, "") : undefined })
  }
  const [, name, inline] = /^--([^-=][^=]*)(?:=([^]*))?$/.exec(word) ?? []
  return name ? success({ name: name.replaceAll("_", "-"), inline }) : refusal(`bad flag syntax: ${word}`)
}

function valueError(type: FlagType, value: string): string | undefined {
  const syntax = (parser: string): string => `strconv.${parser}: parsing ${goQuote(value)}: invalid syntax`
  if (type === "bool" && !trueWords.includes(value) && !falseWords.includes(value)) return syntax("ParseBool")
  if (type === "int" && !/^[-+]?\d+$/.test(value)) return syntax("ParseInt")
  if (type === "float" && !/^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(value)) return syntax("ParseFloat")
  return type === "duration" ? durationError(value) : undefined
}

/** Upstream: Go's time.ParseDuration. */
export function durationError(value: string): string | undefined {
  if (parseDuration(value) !== undefined) return undefined
  return `time: ${/^[\d.]+$/.test(value) ? "missing unit in" : "invalid"} duration ${goQuote(value)}`
}
