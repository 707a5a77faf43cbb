import { baseName } from "../../../core/base/base-name.ts"
import { compilePosixRegex } from "./patterns.ts"
import { done, failed, type Command } from "./contract.ts"
import { joined } from "./filter.ts"
import { parseOptions } from "./options.ts"

/** The maximum number of values that `seq` prints, because its output is held in memory. */
const lengthMax = 1_000_000
/** More digits would be rounded. */
const digitsMax = 15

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
  const count = Math.max(0, Math.floor((last - first) / step + 1e-9) + 1)
  if (count > lengthMax) return failed("seq", `more than ${lengthMax} numbers are not simulated`)
  const decimals = Math.max(0, ...words.slice(0, -1).map((word) => word.split(".")[1]?.length ?? 0))
  if (decimals > digitsMax || numbers.some((number) => Math.abs(number) >= Number(`1e${digitsMax}`)))
    return failed("seq", `numbers with more than ${digitsMax} digits are not simulated`)
  const width = options.has("w") ? Math.max(...[first, last].map((end) => end.toFixed(decimals).length)) : 0
  const all = Array.from({ length: count }, (_, i) => (first + i * step).toFixed(decimals).padStart(width, "0"))
  return done(0, separated === undefined ? joined(all) : count === 0 ? "" : `${all.join(separated)}\n`)
}

export const basename: Command = ([path = "", suffix = ""]) => {
  const name = baseName(path) || path.slice(0, 1)
  return done(
    0,
    `${suffix !== "" && name.endsWith(suffix) && name !== suffix ? name.slice(0, -suffix.length) : name}\n`,
  )
}

export const dirname: Command = (paths) =>
  paths.length === 0
    ? failed("dirname", "missing operand")
    : done(0, joined(paths.map((path) => path.replace(/\/*[^/]*\/*$/, "") || (path.startsWith("/") ? "/" : "."))))

class ExprError extends Error {}

/** The operators of `expr`, from the lowest precedence to the highest. */
const exprLevels = ["|", "&", "= == != < <= > >=", "+ -", "* / %", ":"].map((level) => level.split(" "))
const isInteger = (word: string): boolean => /^-?\d+$/.test(word)
const isNull = (word: string): boolean => /^(-?0+)?$/.test(word)

/** `expr`, as in https://pubs.opengroup.org/onlinepubs/9799919799/utilities/expr.html. */
export const expr: Command = (args) => {
  if (args.length > 200) return failed("expr", "more than 200 arguments are not simulated", 2)
  const words = args.toReversed()
  function operand(): string {
    const word = words.pop()
    if (word === undefined) throw new ExprError("syntax error: missing argument")
    if (words.length > 0 && /^(match|substr|index)$/.test(word)) throw new ExprError(`${word} is not simulated`)
    if (word === "length" && words.length > 0) return String(Array.from(operand()).length)
    const value = word === "(" ? binary(0) : word
    if (word === "(" && words.pop() !== ")") throw new ExprError("syntax error: expecting ')'")
    return value
  }
  function binary(level: number): string {
    const operators = exprLevels[level]
    if (!operators) return operand()
    let value = binary(level + 1)
    while (operators.includes(words.at(-1) ?? "")) value = applyExpr(value, words.pop() ?? "", binary(level + 1))
    return value
  }
  try {
    const value = binary(0)
    if (words.length > 0) throw new ExprError(`syntax error: unexpected argument ‘${words.at(-1)}’`)
    return done(isNull(value) ? 1 : 0, `${value}\n`)
  } catch (error) {
    if (!(error instanceof ExprError)) throw error
    return failed("expr", error.message, 2)
  }
}

function applyExpr(left: string, operator: string, right: string): string {
  if (operator === "|") return isNull(left) ? (isNull(right) ? "0" : right) : left
  if (operator === "&") return isNull(left) || isNull(right) ? "0" : left
  if (operator === ":") {
    const expression = compilePosixRegex(right, false, false, (source) => `^(?:${source})`)
    if (typeof expression !== "object") throw new ExprError(expression ?? "Invalid regular expression")
    const [match] = expression.matchAll(left)
    return right.includes("\\(") ? (match?.[1] ?? "") : String(match?.[0].length ?? 0)
  }
  const areIntegers = isInteger(left) && isInteger(right)
  if (/[=<>]/.test(operator)) {
    const [a, b] = areIntegers ? [BigInt(left), BigInt(right)] : [left, right]
    return (operator === "!=" ? "<>" : operator).includes(a < b ? "<" : a > b ? ">" : "=") ? "1" : "0"
  }
  if (!areIntegers) throw new ExprError("non-integer argument")
  const [a, b] = [BigInt(left), BigInt(right)]
  if (operator === "+" || operator === "-") return String(operator === "+" ? a + b : a - b)
  if (operator === "*") return String(a * b)
  if (b === 0n) throw new ExprError("division by zero")
  return String(operator === "/" ? a / b : a % b)
}
