import { isA } from "./library/conversions.ts"
import { add, checked } from "./library/lists.ts"
import type { Operator } from "./syntax.ts"
import { compare, equal, isFields, isList, noOverload, NoValue, type Key, type Spend, type Value } from "./values.ts"

/** Applies a binary operator. */
export function operate(operator: Operator, left: Value, right: Value, spend: Spend): Value {
  switch (operator) {
    case "==":
      return equal(left, right, spend)
    case "!=":
      return !equal(left, right, spend)
    case "<":
      return compare(left, right) < 0
    case "<=":
      return compare(left, right) <= 0
    case ">":
      return compare(left, right) > 0
    case ">=":
      return compare(left, right) >= 0
    case "in":
      return isFields(right)
        ? right.has(left as Key)
        : isList(right)
          ? right.items.some((item) => equal(item, left, spend))
          : raise(noOverload())
    case "+":
      spend(sizeOf(left) + sizeOf(right))
      return add(left, right, spend)
    case "-":
      return subtracted(left, right)
    case "*":
    case "/":
    case "%":
      return multiplied(operator, left, right)
  }
}

/** The cost, in evaluation steps, of traversing a string or list once. Other values cost nothing. */
export const sizeOf = (value: Value): number =>
  (typeof value === "string" ? value.length : isList(value) ? value.items.length : 0) / 10

function raise(error: Error): never {
  throw error
}

/** Unary minus. */
export function negative(value: Value): Value {
  if (typeof value === "bigint") return checked(-value)
  if (isA(value, "duration")) return { is: "duration", value: -value.value }
  return typeof value === "number" ? -value : raise(noOverload())
}

function subtracted(a: Value, b: Value): Value {
  if (typeof a === "bigint" && typeof b === "bigint") return checked(a - b)
  if (typeof a === "number" && typeof b === "number") return a - b
  const [time, span] = [a, b].map((value) =>
    typeof value === "object" &&
    value !== null &&
    "is" in value &&
    (value.is === "timestamp" || value.is === "duration")
      ? value
      : raise(noOverload()),
  )
  if (!time || !span || (time.is === "duration" && span.is === "timestamp")) throw noOverload()
  return { is: time.is === span.is ? "duration" : "timestamp", value: time.value - span.value }
}

function multiplied(operator: "*" | "/" | "%", a: Value, b: Value): Value {
  if (typeof a === "number" && typeof b === "number" && operator !== "%") return operator === "*" ? a * b : a / b
  if (typeof a !== "bigint" || typeof b !== "bigint") throw noOverload()
  if (operator === "*") return checked(a * b)
  if (b === 0n) throw new NoValue(operator === "/" ? "division by zero" : "modulus by zero")
  return operator === "/" ? checked(a / b) : a % b
}
