// Arithmetic expansion (POSIX shell, section 2.6.4) on signed 64-bit integers. As in a real shell, an expression is
// parsed only after its parameters and command substitutions have been expanded.
import { Fatal } from "./script.ts"

export interface ArithmeticScope {
  readonly variable: (name: string) => string
  readonly assign: (name: string, value: string) => void
}

/** A parsed operand. `name` is set if it can be assigned to. */
interface Operand {
  readonly value: () => bigint
  readonly name?: () => string
}

const wordBits = 64
/** The maximum nesting of parentheses and of variables whose values are expressions. */
const depthMax = 100
const tokensMax = 2_000
const token = /\d[\w#@]*|[A-Za-z_]\w*|\*\*|\+\+|--|(?:<<|>>|[-+*/%&|^<>=!])=|<<|>>|&&|\|\||[^\s"]/g
const assignment = /^([-+*/%&|^]|<<|>>)?=$/

/** The binary operators, from the lowest precedence to the highest. */
const levels: readonly (readonly string[])[] = "||;&&;|;^;&;== !=;< <= > >=;<< >>;+ -;* / %;**"
  .split(";")
  .map((level) => level.split(" "))

const syntaxError = (): Fatal => new Fatal("arithmetic syntax error")
const truth = (holds: boolean): bigint => (holds ? 1n : 0n)
const wrapped = (value: bigint): bigint => BigInt.asIntN(wordBits, value)

function divisor(value: bigint): bigint {
  if (value === 0n) throw new Fatal("divide by zero")
  return value
}

function power(base: bigint, exponent: bigint): bigint {
  if (exponent < 0n) throw new Fatal("exponent less than 0")
  if (exponent === 0n) return 1n
  return wrapped(power(wrapped(base * base), exponent / 2n) * (exponent % 2n === 1n ? base : 1n))
}

const operations: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / divisor(b),
  "%": (a, b) => a % divisor(b),
  "**": power,
  "<": (a, b) => truth(a < b),
  ">": (a, b) => truth(a > b),
  "<=": (a, b) => truth(a <= b),
  ">=": (a, b) => truth(a >= b),
  "==": (a, b) => truth(a === b),
  "!=": (a, b) => truth(a !== b),
  "&": (a, b) => a & b,
  "|": (a, b) => a | b,
  "^": (a, b) => a ^ b,
  "<<": (a, b) => a << (b & 63n),
  ">>": (a, b) => a >> (b & 63n),
}

function apply(operator: string, left: Operand, right: Operand): bigint {
  if (operator === "&&") return truth(left.value() !== 0n && right.value() !== 0n)
  if (operator === "||") return truth(left.value() !== 0n || right.value() !== 0n)
  return wrapped(operations[operator]?.(left.value(), right.value()) ?? 0n)
}

const digits = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_"

/** A decimal, octal (`017`) or hexadecimal (`0x1f`) constant, or one with a base (`10#08`). */
function constant(text: string): bigint {
  const [, prefix = "", body = ""] = /^(0[xX]|\d+#|0)?(.*)$/.exec(text) ?? []
  const base = prefix === "" ? 10 : prefix === "0" ? 8 : prefix.endsWith("#") ? Number.parseInt(prefix, 10) : 16
  return Array.from(base <= 36 ? body.toLowerCase() : body).reduce((value, letter) => {
    const digit = digits.indexOf(letter)
    if (digit < 0 || digit >= base) throw new Fatal(`${text}: value too great for base`)
    return wrapped(value * BigInt(base) + BigInt(digit))
  }, 0n)
}

/** The variable name that stores an array element. The first element uses the array's own name. */
export const elementOf = (name: string, index: string): string => (index === "0" ? name : `${name}[${index}]`)

/** Evaluates an expression. An invalid one, or a division by zero, exits the shell. */
export function evaluate(text: string, scope: ArithmeticScope, depth = 0, budget = { tokens: tokensMax }): bigint {
  const tokens = (text.match(token) ?? []).toReversed()
  budget.tokens -= tokens.length
  if (budget.tokens < 0) throw new Fatal(`expressions of more than ${tokensMax} tokens are not simulated`)
  const peek = (): string => tokens.at(-1) ?? ""
  const take = (requested: string): boolean => peek() === requested && tokens.pop() !== undefined

  function store({ name }: Operand, value: bigint): bigint {
    if (!name) throw new Fatal("attempted assignment to non-variable")
    scope.assign(name(), String(value))
    return value
  }

  function increment(operand: Operand, operator: string, isPrefix: boolean): Operand {
    const step = operator === "++" ? 1n : -1n
    return { value: () => store(operand, wrapped(operand.value() + step)) - (isPrefix ? 0n : step) }
  }

  function sequence(closing = ""): Operand {
    const operands = [conditional()]
    while (take(",")) operands.push(conditional())
    if ((tokens.pop() ?? "") !== closing) throw syntaxError()
    return { value: () => operands.reduce((_, operand) => operand.value(), 0n) }
  }

  function conditional(): Operand {
    const left = binary(0)
    if (take("?")) {
      const [yes, no] = [sequence(":"), conditional()]
      return { value: () => (left.value() === 0n ? no : yes).value() }
    }
    if (!assignment.test(peek())) return left
    const [operator, right] = [(tokens.pop() ?? "").slice(0, -1), conditional()]
    return { value: () => store(left, operator === "" ? right.value() : apply(operator, left, right)) }
  }

  function binary(level: number): Operand {
    const operators = levels[level]
    if (!operators) return unary()
    let result = binary(level + 1)
    while (operators.includes(peek())) {
      const [left, operator] = [result, tokens.pop() ?? ""]
      const right = binary(operator === "**" ? level : level + 1)
      result = { value: () => apply(operator, left, right) }
    }
    return result
  }

  function unary(): Operand {
    if (++depth > depthMax) throw new Fatal("expression recursion level exceeded")
    const operand = prefixed(tokens.pop() ?? "")
    depth--
    if (peek() !== "++" && peek() !== "--") return operand
    const operator = tokens.pop() ?? ""
    if (operand.name) return increment(operand, operator, false)
    // After a number, as in `1--1`, these are two signs.
    tokens.push(operator.charAt(0), operator.charAt(0))
    return operand
  }

  function prefixed(word: string): Operand {
    if (word === "(") return sequence(")")
    if (/^\d/.test(word)) return { value: () => constant(word) }
    if (/^\w/.test(word)) return variable(word)
    if (!/^([-+!~]|\+\+|--)$/.test(word)) throw syntaxError()
    const operand = unary()
    if (word === "-") return { value: () => wrapped(-operand.value()) }
    if (word === "~") return { value: () => ~operand.value() }
    if (word === "!") return { value: () => truth(operand.value() === 0n) }
    return word !== "+" && operand.name ? increment(operand, word, true) : { value: operand.value }
  }

  function variable(word: string): Operand {
    const index = take("[") ? sequence("]") : undefined
    const name = (): string => elementOf(word, String(index?.value() ?? 0))
    const inner = depth
    return { name, value: () => evaluate(scope.variable(name()), scope, inner, budget) }
  }

  return tokens.length === 0 ? 0n : sequence().value()
}
