import { goQuote } from "../../core/api/go-text.ts"
import { parseDuration } from "../../core/base/duration.ts"
import type { Micros } from "../../core/base/time.ts"
import { commandError } from "./errors.ts"

/** The definition of a flag. `noOptDefault` is its value when it is given without one (`--dry-run`, `--all`). */
export interface Flag {
  readonly name: string
  readonly short?: string
  /** "whole" is an integer. A "list" can be comma-separated or repeated; an "array" can only be repeated. */
  readonly type: "bool" | "text" | "whole" | "duration" | "list" | "array"
  readonly noOptDefault?: string
}

/** A parsed command line: its flags and positional arguments. */
export interface ParsedArgs {
  readonly flags: Flags
  readonly args: readonly string[]
  /** The number of arguments before `--`; undefined if there is no `--`. */
  readonly dash: number | undefined
}

/** The flag values of a command line. */
export class Flags {
  readonly #values: ReadonlyMap<string, readonly string[]>

  constructor(values: ReadonlyMap<string, readonly string[]>) {
    this.#values = values
  }

  /** A copy without these flags. */
  without(...names: readonly string[]): Flags {
    return new Flags(new Map([...this.#values].filter(([name]) => !names.includes(name))))
  }

  /** A copy in which a flag has this value. */
  with(name: string, value: string): Flags {
    return new Flags(new Map([...this.#values, [name, [value]]]))
  }

  /** The flags as command-line arguments. */
  words(): readonly string[] {
    return [...this.#values].flatMap(([name, values]) => values.map((value) => `--${name}=${value}`))
  }

  /** The names of the flags that are given. */
  names(): readonly string[] {
    return [...this.#values.keys()]
  }

  given(name: string): boolean {
    return this.#values.has(name)
  }

  /** The flag's value. If a single-valued flag is repeated, the last value wins. */
  text(name: string, fallback = ""): string {
    return this.#values.get(name)?.at(-1) ?? fallback
  }

  bool(name: string, fallback = false): boolean {
    const value = this.#values.get(name)?.at(-1)
    return value === undefined ? fallback : trues.includes(value)
  }

  int(name: string, fallback: number): number {
    const value = this.#values.get(name)?.at(-1)
    return value === undefined ? fallback : Number(value)
  }

  duration(name: string, fallback: Micros): Micros {
    return parseDuration(this.text(name)) ?? fallback
  }

  list(name: string): readonly string[] {
    return this.#values.get(name) ?? []
  }
}

const trues = ["1", "t", "T", "true", "TRUE", "True"]
const falses = ["0", "f", "F", "false", "FALSE", "False"]

/**
 * Parses a command line as Go's pflag does: `--name=value`, `--name value`, `-n value`, `-nvalue`, `-n=value`, combined
 * short flags, and `--` to end flag parsing. Throws a command error with pflag's message for invalid input.
 */
export function parseFlags(argv: readonly string[], known: readonly Flag[]): ParsedArgs {
  const values = new Map<string, string[]>()
  const args: string[] = []
  const words = [...argv]
  let dash: number | undefined
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === "--") {
      dash = args.length
      args.push(...words)
      break
    }
    if (!word.startsWith("-") || word === "-") args.push(word)
    else if (word.startsWith("--")) long(word.slice(2), words, known, values)
    else short(word.slice(1), words, known, values)
  }
  return { flags: new Flags(values), args, dash }
}

type Values = Map<string, string[]>

function long(body: string, words: string[], known: readonly Flag[], values: Values): void {
  const equals = body.indexOf("=")
  const name = equals < 0 ? body : body.slice(0, equals)
  if (name === "" || name.startsWith("-")) throw commandError(`bad flag syntax: --${body}`)
  const flag = known.find((each) => each.name === name)
  if (!flag) throw commandError(`unknown flag: --${name}`)
  const noOptDefault = implicitValue(flag)
  const value = equals >= 0 ? body.slice(equals + 1) : (noOptDefault ?? words.shift())
  if (value === undefined) throw commandError(`flag needs an argument: --${name}`)
  setValue(flag, value, values)
}

function short(letters: string, words: string[], known: readonly Flag[], values: Values): void {
  for (let rest = letters; rest !== "";) {
    const [letter = ""] = rest
    const flag = known.find((each) => each.short === letter)
    if (!flag) throw commandError(`unknown shorthand flag: ${goQuote(letter).replaceAll('"', "'")} in -${letters}`)
    const after = rest.slice(1)
    const noOptDefault = implicitValue(flag)
    if (after.startsWith("=") && after.length > 1) return setValue(flag, after.slice(1), values)
    if (noOptDefault === undefined) {
      const value = after === "" ? words.shift() : after
      if (value === undefined)
        throw commandError(`flag needs an argument: ${goQuote(letter).replaceAll('"', "'")} in -${letters}`)
      return setValue(flag, value, values)
    }
    setValue(flag, noOptDefault, values)
    rest = after
  }
}

const implicitValue = ({ type, noOptDefault }: Flag): string | undefined =>
  noOptDefault ?? (type === "bool" ? "true" : undefined)

function setValue(flag: Flag, value: string, values: Values): void {
  const why = validateValue(flag, value)
  const label = flag.short === undefined ? `--${flag.name}` : `-${flag.short}, --${flag.name}`
  if (why !== undefined) throw commandError(`invalid argument ${goQuote(value)} for ${goQuote(label)} flag: ${why}`)
  const known = values.get(flag.name) ?? []
  values.set(flag.name, [...known, ...(flag.type === "list" ? listOf(value) : [value])])
}

/** Splits at commas. An empty string is an empty list. */
const listOf = (value: string): readonly string[] => (value === "" ? [] : value.split(","))

function validateValue({ type }: Flag, value: string): string | undefined {
  switch (type) {
    case "bool":
      return trues.includes(value) || falses.includes(value)
        ? undefined
        : `strconv.ParseBool: parsing ${goQuote(value)}: invalid syntax`
    case "whole":
      return /^[+-]?\d{1,15}$/.test(value) ? undefined : `strconv.ParseInt: parsing ${goQuote(value)}: invalid syntax`
    case "duration":
      return parseDuration(value) === undefined ? `time: invalid duration ${goQuote(value)}` : undefined
    default:
      return undefined
  }
}
