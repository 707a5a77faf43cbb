// Lenient mode is the dialect of lessons and scenarios. It differs from the API server's CEL in these ways:
// - ints and doubles mix (`1 + 1.5`), and so do the items of a literal and the branches of `?:`;
// - `has(a.b.c)` is false, not an error, when `a.b` is missing;
// - dividing a double by zero is an error, not infinity;
// - a field whose value is NaN was not measured, so every comparison with it is false;
// - `string()` formats any value for a reader, and `int()` accepts "1.5".
import { formatDuration } from "../base/duration.ts"
import type { Micros } from "../base/time.ts"
import { toJson } from "./json.ts"
import { isA } from "./library/conversions.ts"
import { standardLibrary, type Library } from "./library/index.ts"
import { operate } from "./operators.ts"
import type { Operator } from "./syntax.ts"
import type { Type } from "./types.ts"
import { isList, noOverload, NoValue, type Spend, type Value } from "./values.ts"

/** Applies a binary operator after bringing numbers of different types to one. */
export function operateLeniently(operator: Operator, left: Value, right: Value, spend: Spend): Value {
  const [a, b] = [promoted(left, right), promoted(right, left)]
  if ((operator === "/" || operator === "%") && b === 0) throw new NoValue("division by zero")
  if (operator === "%" && typeof a === "number" && typeof b === "number") return a % b
  // Comparing two scalars is free, like any other single node.
  const isScalarTest = (operator === "==" || operator === "!=") && typeof a !== "object"
  return operate(operator, a, b, isScalarTest ? () => {} : spend)
}

function promoted(value: Value, other: Value): Value {
  if (isA(other, "duration")) return widened(value, "duration")
  return typeof other === "number" ? widened(value, "double") : value
}

/** Gives an int its checked type: `ok ? 1 : 0.5` is always a double, and an empty sum of durations is a duration. */
export function widened(value: Value, type: Type | undefined): Value {
  if (typeof value !== "bigint") return value
  if (type === "duration") return { is: "duration", value }
  return type === "double" ? Number(value) : value
}

/** Formats a value for display: "40s", "5m", "node-1, node-2". */
export function display(value: Value): string {
  if (isA(value, "duration")) return displayDuration(Number(value.value))
  if (isList(value)) return value.items.map(display).join(", ")
  const json = toJson(value)
  if (typeof json === "number") return String(Number(json.toFixed(3)))
  return typeof json === "string" ? json : JSON.stringify(json)
}

/** Rounds to tenths of a second from one second on, and to whole seconds from ten. */
function displayDuration(micros: number): string {
  const grain = Math.abs(micros) >= 10_000_000 ? 1_000_000 : Math.abs(micros) >= 1_000_000 ? 100_000 : 1
  return formatDuration((Math.round(micros / grain) * grain) as Micros)
    .replace(/(?<=[hm])0s$/, "")
    .replace(/(?<=h)0m$/, "")
}

function numberOf(value: Value): number {
  const json = toJson(value)
  const number = typeof json === "string" && json.trim() !== "" ? Number(json) : json
  if (typeof number !== "number" || !Number.isFinite(number))
    throw new NoValue(`${JSON.stringify(json)} is not a number`)
  return number
}

/** The standard library with the lenient forms of some functions. */
export const lenientLibrary: Library = {
  ...standardLibrary,
  string: ([value = null]) => display(value),
  int: ([value = null]) => BigInt(Math.trunc(numberOf(value))),
  double: ([value = null]) => numberOf(value),
  sum([list = null], spend) {
    if (!isList(list)) throw noOverload()
    return list.items.reduce((sum, item) => operateLeniently("+", sum, item, spend), 0n)
  },
}
