import { unreachable } from "../base/assert.ts"
import { Fatal, type Arithmetic, type Text } from "./script.ts"

/** The shell operations that an arithmetic expression needs. */
export interface ArithmeticScope {
  readonly text: (text: Text) => string
  readonly variable: (name: string) => string
  readonly assign: (name: string, value: number) => void
}

/**
 * Evaluates an integer arithmetic expression (POSIX shell, section 2.6.4). An operand that is neither a number nor a
 * variable with a numeric or empty value gives NaN. Division by zero exits the shell.
 */
export function evaluate(sum: Arithmetic, scope: ArithmeticScope): number {
  switch (sum.type) {
    case "value":
      return numberOf(scope.text(sum.text), scope)
    case "choice":
      return evaluate(sum.test, scope) ? evaluate(sum.yes, scope) : evaluate(sum.no, scope)
    case "unary":
      return unary(sum, scope)
    case "binary":
      return binary(sum, scope)
    default:
      return unreachable(sum)
  }
}

function numberOf(text: string, scope: ArithmeticScope): number {
  const trimmed = text.trim()
  if (trimmed === "") return 0
  if (/^0[0-7]+$/.test(trimmed)) return Number.parseInt(trimmed, 8)
  if (/^(\d+|0[xX][0-9a-fA-F]+)$/.test(trimmed)) return Number(trimmed)
  return /^[A-Za-z_]\w*$/.test(trimmed) ? Number(scope.variable(trimmed) || 0) : Number.NaN
}

function unary(
  { operator, prefix, operand, name }: Extract<Arithmetic, { type: "unary" }>,
  scope: ArithmeticScope,
): number {
  const value = evaluate(operand, scope)
  switch (operator) {
    case "-":
      return -value
    case "!":
      return value ? 0 : 1
    case "~":
      return -value - 1
    case "++":
    case "--": {
      const next = value + (operator === "++" ? 1 : -1)
      scope.assign(name, next)
      return prefix ? next : value
    }
    default:
      return value
  }
}

const assigning = /^([-+*/%&|^]|<<|>>)?=$/

function binary(
  { operator, left, right, name }: Extract<Arithmetic, { type: "binary" }>,
  scope: ArithmeticScope,
): number {
  if (operator === "&&") return evaluate(left, scope) && evaluate(right, scope) ? 1 : 0
  if (operator === "||") return evaluate(left, scope) || evaluate(right, scope) ? 1 : 0
  const assigns = assigning.exec(operator)
  if (assigns) {
    const value =
      assigns[1] === undefined
        ? evaluate(right, scope)
        : combine(assigns[1], evaluate(left, scope), evaluate(right, scope))
    scope.assign(name, value)
    return value
  }
  return combine(operator, evaluate(left, scope), evaluate(right, scope))
}

function divisor(value: number): number {
  if (value === 0) throw new Fatal("divide by zero")
  return value
}

const wordBits = 64

/**
 * Applies a bitwise operation to 64-bit integers, as the shell does. JavaScript's own operators would cut the numbers
 * to 32 bits.
 */
const bitwise =
  (operation: (a: bigint, b: bigint) => bigint) =>
  (a: number, b: number): number =>
    Number.isInteger(a) && Number.isInteger(b)
      ? Number(BigInt.asIntN(wordBits, operation(BigInt(a), BigInt(b))))
      : Number.NaN

const shiftCount = (count: bigint): bigint => count & BigInt(wordBits - 1)

const operations: Readonly<Record<string, (a: number, b: number) => number>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => Math.trunc(a / divisor(b)),
  "%": (a, b) => a % divisor(b),
  "**": power,
  "<": (a, b) => Number(a < b),
  ">": (a, b) => Number(a > b),
  "<=": (a, b) => Number(a <= b),
  ">=": (a, b) => Number(a >= b),
  "==": (a, b) => Number(a === b),
  "!=": (a, b) => Number(a !== b),
  "&": bitwise((a, b) => a & b),
  "|": bitwise((a, b) => a | b),
  "^": bitwise((a, b) => a ^ b),
  "<<": bitwise((a, b) => a << shiftCount(b)),
  ">>": bitwise((a, b) => a >> shiftCount(b)),
}

const combine = (operator: string, a: number, b: number): number => operations[operator]?.(a, b) ?? Number.NaN

function power(base: number, exponent: number): number {
  let result = 1
  for (let i = 0; i < Math.min(exponent, 1_024); i++) result *= base
  return result
}
