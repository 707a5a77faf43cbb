import { done, failed, type Command, type CommandExit } from "./contract.ts"
import { joined } from "./filter.ts"
import { parseOptions } from "./options.ts"

const escapes: Readonly<Record<string, string>> = {
  n: "\n",
  t: "\t",
  r: "\r",
  "\\": "\\",
  a: "\u0007",
  e: "\u001B",
  0: "\0",
}
const unescape = (text: string): string =>
  text.replace(
    /\\(?:(0?[0-7]{3})|x([0-9A-Fa-f]{1,2})|([ntrae\\0]))/g,
    (_, octal: string | undefined, hex: string | undefined, letter: string) =>
      octal
        ? String.fromCharCode(Number.parseInt(octal, 8))
        : hex
          ? String.fromCharCode(Number.parseInt(hex, 16))
          : (escapes[letter] ?? letter),
  )

export const echo: Command = (args) => {
  const first = args.findIndex((arg) => !/^-[neE]+$/.test(arg))
  const flags = args.slice(0, first < 0 ? args.length : first).join("")
  const text = args.slice(first < 0 ? args.length : first).join(" ")
  return done(0, `${flags.includes("e") ? unescape(text) : text}${flags.includes("n") ? "" : "\n"}`)
}

/** The `echo` builtin of dash, Debian's /bin/sh. It always expands escapes, and its only option is -n. */
export const dashEcho = (args: readonly string[]): CommandExit =>
  done(0, args[0] === "-n" ? unescape(args.slice(1).join(" ")) : `${unescape(args.join(" "))}\n`)

const conversion = /%(-?)(0?)(\d*)(?:\.(\d+))?([sdiqbxXofeEgGcu%])/g

/**
 * The maximum output of one `printf`, in characters. It is needed because a format's field width can be arbitrarily
 * large.
 */
const printedMax = 1_000_000

/** `printf`. The format is reused while arguments remain. */
export const printf: Command = (words) => {
  const [format, ...args] = words[0] === "--" ? words.slice(1) : words
  if (format === undefined) return done(2, "", "printf: usage: printf [-v var] format [arguments]\n")
  if (format === "-v") return failed("printf", "the option -v is not simulated", 2)
  const left = [...args]
  let output = ""
  let problem = ""
  const next = (numeric: boolean): string => {
    const value = left.shift() ?? (numeric ? "0" : "")
    if (numeric && Number.isNaN(Number(value))) problem = `printf: ${value}: invalid number\n`
    return value
  }
  do {
    const text = formatted(unescape(format), next)
    if (text === undefined || (output += text).length > printedMax)
      return failed("printf", "write error: File too large")
  } while (left.length > 0 && [...format.matchAll(conversion)].some(([, , , , , kind]) => kind !== "%"))
  return done(problem === "" ? 0 : 1, output, problem)
}

/**
 * Replaces each conversion in a printf format, such as %s, with the argument that `next` returns. Undefined if the
 * result is too long.
 */
export function formatted(format: string, next: (isNumber: boolean) => string): string | undefined {
  let room = printedMax
  const result = format.replace(
    conversion,
    (_, minus: string, zero: string, width: string, precision: string | undefined, kind: string) => {
      if (kind === "%") return "%"
      const text = converted(kind, next(/[dixXofeEgGu]/.test(kind)), precision)
      room -= Math.max(text.length, Number(width))
      if (room < 0) return ""
      return minus ? text.padEnd(Number(width)) : text.padStart(Number(width), zero && kind !== "s" ? "0" : " ")
    },
  )
  return room < 0 ? undefined : result
}

function converted(kind: string, value: string, precision: string | undefined): string {
  const number = Number(value) || 0
  switch (kind) {
    case "d":
    case "i":
    case "u":
      return String(Math.trunc(number))
    case "x":
    case "X":
      return kind === "x" ? Math.trunc(number).toString(16) : Math.trunc(number).toString(16).toUpperCase()
    case "o":
      return Math.trunc(number).toString(8)
    case "f":
      return number.toFixed(Math.min(20, Number(precision ?? 6)))
    case "e":
    case "E":
    case "g":
    case "G":
      return String(number)
    case "c":
      return value.slice(0, 1)
    case "b":
      return unescape(value)
    case "q":
      return /^[\w./:@%+=-]+$/.test(value) ? value : `'${value.replaceAll("'", String.raw`'\''`)}'`
    default:
      return precision === undefined ? value : value.slice(0, Number(precision))
  }
}

/** The maximum number of values that `seq` prints. Any more are left out, because the output is held in memory. */
const lengthMax = 100_000

export const seq: Command = (args) => {
  // Insert "--" before the first number, so that a negative number is not parsed as an option.
  const firstNumber = args.findIndex((arg, i) => /^-?[\d.]/.test(arg) && args[i - 1] !== "-s")
  const marked = firstNumber < 0 ? args : args.toSpliced(firstNumber, 0, "--")
  const options = parseOptions("seq", marked, { flags: "w", valued: "s", long: { separator: "s", "equal-width": "w" } })
  if ("type" in options) return options
  const [separated, words] = [options.value("s"), options.rest.filter((word) => word !== "--")]
  const numbers = words.map(Number)
  const bad = words.find((_, i) => Number.isNaN(numbers[i]))
  if (bad !== undefined)
    return failed("seq", `invalid floating point argument: ‘${bad}’\nTry 'seq --help' for more information.`)
  if (words.length === 0) return failed("seq", "missing operand\nTry 'seq --help' for more information.")
  const [first, step, last] =
    words.length === 1
      ? [1, 1, numbers[0] ?? 0]
      : words.length === 2
        ? [numbers[0] ?? 1, 1, numbers[1] ?? 0]
        : [numbers[0] ?? 1, numbers[1] ?? 1, numbers[2] ?? 0]
  if (step === 0)
    return failed("seq", `invalid Zero increment value: ‘${words[1]}’\nTry 'seq --help' for more information.`)
  const count = Math.min(lengthMax, Math.max(0, Math.floor((last - first) / step + 1e-9) + 1))
  const decimals = Math.min(20, Math.max(0, ...words.slice(0, -1).map((word) => word.split(".")[1]?.length ?? 0)))
  const width = options.has("w") ? Math.max(...[first, last].map((end) => end.toFixed(decimals).length)) : 0
  const all = Array.from({ length: count }, (_, i) => (first + i * step).toFixed(decimals).padStart(width, "0"))
  return done(0, separated === undefined ? joined(all) : count === 0 ? "" : `${all.join(separated)}\n`)
}

export const basename: Command = ([path = "", suffix = ""]) => {
  const name = path.replace(/\/+$/, "").replace(/^.*\//, "")
  return done(
    0,
    `${suffix !== "" && name.endsWith(suffix) && name !== suffix ? name.slice(0, -suffix.length) : name}\n`,
  )
}

export const dirname: Command = ([path = ""]) =>
  done(0, `${path.includes("/") ? path.replace(/\/[^/]*$/, "") || "/" : "."}\n`)

export const expr: Command = (words) => {
  const [a = "", operator = "", b = ""] = words
  const values: Readonly<Record<string, number>> = {
    "+": Number(a) + Number(b),
    "-": Number(a) - Number(b),
    "*": Number(a) * Number(b),
    "/": Math.trunc(Number(a) / Number(b)),
    "%": Number(a) % Number(b),
  }
  if (words.length !== 3 || !Object.hasOwn(values, operator))
    return failed("expr", "only one operation with +, -, *, / or % is simulated", 2)
  const value = values[operator] ?? Number.NaN
  return Number.isNaN(value) ? failed("expr", "syntax error", 2) : done(value === 0 ? 1 : 0, `${value}\n`)
}
