import { failed, type CommandExit } from "./contract.ts"

/** The options that a command implements. Any other is refused, never ignored. */
export interface OptionSpec {
  /** Letters without a value. */
  readonly flags?: string
  /** Letters that take a value. */
  readonly valued?: string
  /** Long names and their letters. An option without a letter maps to "" or, if it takes a value, to "=". */
  readonly long?: Readonly<Record<string, string>>
  /** The option that a bare number sets, as in `head -5`. */
  readonly numeric?: string
  /** Options end at the first operand, as for commands that run another command. */
  readonly leading?: boolean
}

export interface Options {
  /** In order, by letter or, without one, by long name. */
  readonly given: readonly (readonly [name: string, value: string | undefined])[]
  readonly rest: readonly string[]
  readonly has: (name: string) => boolean
  /** The last one counts. */
  readonly value: (name: string) => string | undefined
  readonly values: (name: string) => readonly string[]
}

/** Parses a command line as getopt_long does. */
export function parseOptions(command: string, args: readonly string[], spec: OptionSpec): Options | CommandExit {
  const { flags = "", valued = "", long = {}, numeric, leading } = spec
  const given: (readonly [string, string | undefined])[] = []
  const rest: string[] = []
  const unsupported = (option: string): CommandExit => failed(command, `the option ${option} is not simulated`, 2)
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string
    const isOperand = !/^-./s.test(arg)
    if (arg === "--" || (isOperand && leading)) {
      rest.push(...args.slice(isOperand ? i : i + 1))
      break
    }
    if (isOperand) rest.push(arg)
    else if (numeric && /^-\d+$/.test(arg)) given.push([numeric, arg.slice(1)])
    else if (arg.startsWith("--")) {
      const [name = "", attached] = arg.slice(2).split(/=(.*)/s)
      if (!Object.hasOwn(long, name)) return unsupported(`--${name}`)
      const letter = long[name] as string
      const takesValue = letter === "=" || (letter !== "" && valued.includes(letter))
      const value = takesValue ? (attached ?? args[++i]) : undefined
      if (takesValue && value === undefined) return failed(command, `option '--${name}' requires an argument`, 2)
      given.push([letter === "" || letter === "=" ? name : letter, value])
    } else
      for (let at = 1; at < arg.length; at++) {
        const letter = arg.charAt(at)
        if (!valued.includes(letter)) {
          if (!flags.includes(letter)) return unsupported(`-${letter}`)
          given.push([letter, undefined])
          continue
        }
        const value = at + 1 < arg.length ? arg.slice(at + 1) : args[++i]
        if (value === undefined) return failed(command, `option requires an argument -- '${letter}'`, 2)
        given.push([letter, value])
        break
      }
  }
  const values = (name: string): readonly string[] =>
    given.flatMap(([each, value]) => (each === name ? [value ?? ""] : []))
  return { given, rest, has: (name) => values(name).length > 0, value: (name) => values(name).at(-1), values }
}

/** A command that is given its parsed options. */
export const withOptions =
  <Ctx, Result>(command: string, spec: OptionSpec, run: (options: Options, ctx: Ctx) => Result) =>
  (args: readonly string[], ctx: Ctx): Result | CommandExit => {
    const options = parseOptions(command, args, spec)
    return "type" in options ? options : run(options, ctx)
  }
