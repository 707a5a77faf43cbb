// jq's operations on JSON values.
import { isObject, type Json, type JsonObject } from "../../../../core/base/json.ts"

/** A run-time error, which `try` can catch. */
export class JqError extends Error {
  readonly value: Json

  constructor(value: Json) {
    super(typeof value === "string" ? value : `${JSON.stringify(value)} (not a string)`)
    this.value = value
  }
}

/** The program exceeds what the simulation allows. `try` does not catch it. */
export class JqLimit extends Error {}

const sizeMax = 2_000_000

export function bounded<T extends { readonly length: number }>(value: T): T {
  if (value.length > sizeMax) throw new JqLimit("a value this large is not simulated")
  return value
}

export const isArray = (value: Json): value is readonly Json[] => Array.isArray(value)

export const typeOf = (value: Json): string => (value === null ? "null" : isArray(value) ? "array" : typeof value)
export const isTrue = (value: Json): boolean => value !== null && value !== false

/** JSON text. Values can share parts, so the size is checked while it is written. */
export function toJson(value: Json, indent: number | string = 0, sortKeys = false): string {
  let size = 0
  const visit = (key: string, part: Json): Json => {
    bounded({ length: (size += key.length + (typeof part === "string" ? part.length : 0) + 1) })
    return sortKeys && isObject(part)
      ? Object.fromEntries(keysOf(part).map((name) => [name, part[name] ?? null]))
      : part
  }
  return JSON.stringify(value, visit, indent)
}

export const toText = (value: Json): string => (typeof value === "string" ? value : toJson(value))

/** A value as error messages show it. */
export function described(value: Json): string {
  const text = toJson(value)
  return `${typeOf(value)} (${text.length > 14 ? `${text.slice(0, 11)}...` : text})`
}

export const keysOf = (object: JsonObject): readonly string[] => Object.keys(object).toSorted()

const typeOrder: readonly string[] = ["null", "boolean", "number", "string", "array", "object"]

export function compare(a: Json, b: Json): number {
  if (a === b) return 0
  if (typeOf(a) !== typeOf(b)) return typeOrder.indexOf(typeOf(a)) - typeOrder.indexOf(typeOf(b))
  if (isArray(a) && isArray(b)) {
    for (let i = 0; i < Math.min(a.length, b.length); i++) {
      const order = compare(a[i] ?? null, b[i] ?? null)
      if (order !== 0) return order
    }
    return a.length - b.length
  }
  if (!isObject(a) || !isObject(b)) return (a as number) < (b as number) ? -1 : 1
  const valuesOf = (object: JsonObject): Json => keysOf(object).map((key) => object[key] ?? null)
  return compare(keysOf(a), keysOf(b)) || compare(valuesOf(a), valuesOf(b))
}

export function index(value: Json, key: Json): Json {
  if (value === null && key !== null) return null
  if (isObject(value) && typeof key === "string") return Object.hasOwn(value, key) ? (value[key] ?? null) : null
  if (isArray(value) && typeof key === "number") return value.at(key) ?? null
  throw new JqError(`Cannot index ${typeOf(value)} with ${typeof key === "string" ? JSON.stringify(key) : typeOf(key)}`)
}

export function entriesOf(value: Json): readonly (readonly [key: string | number, value: Json])[] {
  if (isArray(value)) return [...value.entries()]
  if (isObject(value)) return Object.entries(value) as readonly (readonly [string, Json])[]
  throw new JqError(`Cannot iterate over ${described(value)}`)
}

export function setPath(value: Json, [key, ...rest]: readonly Json[], leaf: Json): Json {
  if (key === undefined) return leaf
  const inner = setPath(index(value, key), rest, leaf)
  if (typeof key === "string") return { ...(value as JsonObject | null), [key]: inner }
  const items = (value ?? []) as readonly Json[]
  const at = Math.trunc(Number(key)) + (Number(key) < 0 ? items.length : 0)
  if (!(at >= 0)) throw new JqError("Out of bounds negative array index")
  return Array.from(bounded({ length: Math.max(items.length, at + 1) }), (_, i) =>
    i === at ? inner : (items[i] ?? null),
  )
}

export function deletePath(value: Json, [key, ...rest]: readonly Json[]): Json {
  if (key === undefined || value === null) return null
  const inner = index(value, key)
  if (rest.length > 0) return inner === null ? value : setPath(value, [key], deletePath(inner, rest))
  if (isArray(value)) return value.toSpliced(Number(key), 1)
  return Object.fromEntries(entriesOf(value).filter(([name]) => name !== key))
}

export function contains(a: Json, b: Json): boolean {
  if (typeof a === "string" && typeof b === "string") return a.includes(b)
  if (isArray(a) && isArray(b)) return b.every((requested) => a.some((item) => contains(item, requested)))
  if (!isObject(a) || !isObject(b)) return compare(a, b) === 0
  return entriesOf(b).every(([key, requested]) => Object.hasOwn(a, key) && contains(index(a, key), requested))
}

function merged(a: Json, b: Json): Json {
  if (!isObject(a) || !isObject(b)) return b
  return { ...a, ...Object.fromEntries(entriesOf(b).map(([key, value]) => [key, merged(index(a, key), value)])) }
}

const comparisons: Readonly<Record<string, (order: number) => boolean>> = {
  "==": (order) => order === 0,
  "!=": (order) => order !== 0,
  "<": (order) => order < 0,
  "<=": (order) => order <= 0,
  ">": (order) => order > 0,
  ">=": (order) => order >= 0,
}
const verbs: Readonly<Record<string, string>> = {
  "+": "added",
  "-": "subtracted",
  "*": "multiplied",
  "/": "divided",
  "%": "divided",
}

export function operate(operator: string, a: Json, b: Json): Json {
  const comparison = comparisons[operator]
  if (comparison) return comparison(compare(a, b))
  const failure = (why = ""): JqError =>
    new JqError(`${described(a)} and ${described(b)} cannot be ${verbs[operator]}${why}`)
  if (operator === "+" && (a === null || b === null)) return a ?? b
  if (typeof a === "number" && typeof b === "number") {
    if (b === 0 && (operator === "/" || operator === "%")) throw failure(" because the divisor is zero")
    return { "+": a + b, "-": a - b, "*": a * b, "/": a / b }[operator] ?? Math.trunc(a) % Math.trunc(b)
  }
  if (typeof a === "string" && typeof b === "string" && operator === "+") return bounded(a + b)
  if (typeof a === "string" && typeof b === "string" && operator === "/") return a === "" ? [] : a.split(b)
  if (typeof a === "string" && typeof b === "number" && operator === "*")
    return b >= 0 && bounded({ length: a.length * b + b }) ? a.repeat(b) : null
  if (isArray(a) && isArray(b) && operator === "+") return bounded([...a, ...b])
  if (isArray(a) && isArray(b) && operator === "-")
    return a.filter((item) => !b.some((other) => compare(item, other) === 0))
  if (isObject(a) && isObject(b) && operator === "+") return { ...a, ...b }
  if (isObject(a) && isObject(b) && operator === "*") return merged(a, b)
  throw failure()
}
