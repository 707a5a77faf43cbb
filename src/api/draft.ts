import { equalJson, type Json } from "../base/json.ts"

/**
 * A copy of a JSON value that may be changed freely: what defaults and strategies work on before the store freezes it.
 * The one place where frozen objects become changeable again.
 */
export function draftOf<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value
  if (Array.isArray(value)) return value.map(draftOf) as T
  const copy: Record<string, unknown> = {}
  for (const key in value) {
    const item = draftOf(value[key])
    // A field of this name must not become the copy's prototype.
    if (key === "__proto__") Object.defineProperty(copy, key, { value: item, enumerable: true, configurable: true, writable: true })
    else copy[key] = item
  }
  return copy as T
}

/**
 * Puts the parts of `old` in the place of those of a finished draft that are equal to them; whether all of it is. Versions of an object then
 * share what did not change, and whoever compares, checks, freezes or hashes the new one is done with that at a glance.
 */
export function shareUnchanged(draft: object, old: object): boolean {
  const [fields, before] = [draft as Record<string, unknown>, old as Record<string, unknown>]
  const keys = Object.keys(draft)
  let isSame = keys.length === Object.keys(old).length
  for (const key of keys) {
    const [item, was] = [fields[key], before[key]]
    if (item === was) continue
    if (isAlike(item, was) && Object.hasOwn(old, key) && (Object.isFrozen(item) ? equalJson(item as Json, was as Json) : shareUnchanged(item, was as object))) fields[key] = was
    else isSame = false
  }
  return isSame
}

const isAlike = (a: unknown, b: unknown): a is object => typeof a === "object" && typeof b === "object" && a !== null && b !== null && Array.isArray(a) === Array.isArray(b)
