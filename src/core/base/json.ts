/**
 * A JSON value, which can be sent between hosts or workers or saved to a file. Excludes undefined, NaN, dates and class
 * instances.
 */
export type Json = null | boolean | number | string | readonly Json[] | JsonObject
export interface JsonObject {
  readonly [key: string]: Json
}

/**
 * `T` with every interface in it replaced by an object type with the same fields. TypeScript never considers an
 * interface to be {@link Json}, because a later declaration could add fields to it. Declare our own JSON data with
 * `type`, and use this for the interfaces of a library.
 */
export type Plain<T> = { [K in keyof T]: Plain<T[K]> }

export function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value)
}

/** Structural equality of two JSON values; the order of keys does not matter. */
export function equalJson(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true
  if (Array.isArray(a))
    return (
      Array.isArray(b) &&
      a.length === b.length &&
      a.every((item, i) => Object.is(item, b[i]) || equalJson(item, b[i] as Json))
    )
  if (!isObject(a) || !isObject(b)) return false
  let left = Object.keys(b).length
  for (const key in a) if (left-- === 0 || !Object.hasOwn(b, key) || !equalJson(a[key], b[key])) return false
  return left === 0
}

/** Explains why `value` is not JSON, as `path: reason`. Returns undefined if it is. */
export function whyNotJson(value: unknown, path = "", depthMax = 100): string | undefined {
  if (value === null || typeof value === "string" || typeof value === "boolean") return undefined
  if (typeof value === "number")
    return Number.isFinite(value) ? undefined : `${path || "."}: ${value} is not a JSON number`
  if (typeof value !== "object") return `${path || "."}: ${typeof value} is not JSON`
  if (depthMax === 0) return `${path}: nested too deeply`
  if (Array.isArray(value))
    return firstReason(
      value.map((item, i) => [`${path}[${i}]`, item]),
      depthMax,
    )
  const prototype: unknown = Object.getPrototypeOf(value)
  if (prototype !== Object.prototype && prototype !== null) return `${path || "."}: an instance of a class is not JSON`
  return firstReason(
    Object.entries(value).map(([key, item]) => [path ? `${path}.${key}` : key, item]),
    depthMax,
  )
}

function firstReason(items: readonly (readonly [string, unknown])[], depthMax: number): string | undefined {
  for (const [path, item] of items) {
    const reason = whyNotJson(item, path, depthMax - 1)
    if (reason) return reason
  }
  return undefined
}

/** Undefined if the text is not JSON. */
export function parseJson(text = ""): Json | undefined {
  try {
    return JSON.parse(text) as Json
  } catch {
    return undefined
  }
}

/** Applies `change` to every string in a value, except for the keys of mappings. */
export function mapStrings<T>(value: T, change: (text: string) => string): T {
  const map = (part: unknown): unknown => {
    if (typeof part === "string") return change(part)
    if (Array.isArray(part)) return part.map(map)
    return isObject(part) ? Object.fromEntries(Object.entries(part).map(([key, inner]) => [key, map(inner)])) : part
  }
  return map(value) as T
}

/** Every string in a value, except for the keys of mappings. */
export function stringsIn(value: unknown): readonly string[] {
  if (typeof value === "string") return [value]
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(stringsIn) : []
}
