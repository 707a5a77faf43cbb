import { isInterned } from "./field-management/field-set.ts"

/**
 * A mutable deep copy of a JSON value, for defaults and strategies to modify before it is stored and frozen. Use it
 * whenever a frozen object needs to be changed.
 */
export function draftOf<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value
  if (Array.isArray(value)) return value.map(draftOf) as T
  const copy: Record<string, unknown> = {}
  // With `for...in`, V8 deoptimizes this function again and again.
  for (const key of Object.keys(value)) {
    const field = (value as Fields)[key]
    // Interned `fieldsV1` values (the field sets of `managedFields`) are shared instead of copied, because nothing
    // changes them in place.
    const item = key === "fieldsV1" && isInterned(field) ? field : draftOf(field)
    // A plain assignment to `__proto__` would set the copy's prototype, so define the property instead.
    if (key === "__proto__")
      Object.defineProperty(copy, key, { value: item, enumerable: true, configurable: true, writable: true })
    else copy[key] = item
  }
  return copy as T
}

/**
 * Replaces the parts of a finished draft with the identical parts of `old`, and returns whether everything is
 * identical. Versions of an object then share their unchanged parts, which makes comparing, freezing and hashing the
 * new one fast.
 */
export function shareUnchanged(draft: object, old: object): boolean {
  if (Array.isArray(draft)) return shareItems(draft, old as readonly unknown[])
  const [keys, oldKeys] = [Object.keys(draft), Object.keys(old)]
  let isSame = keys.length === oldKeys.length && keys.every((key, i) => key === oldKeys[i])
  for (const key of keys) {
    const [item, was] = [(draft as Fields)[key], (old as Fields)[key]]
    if (item === was) continue
    // If this part of the draft is frozen, `Reflect.set` fails silently and leaves it as it is.
    if (isAlike(item, was) && Object.hasOwn(old, key) && shareUnchanged(item, was as object))
      Reflect.set(draft, key, was)
    else isSame = false
  }
  return isSame
}

/**
 * `shareUnchanged` for a list. Frozen items are already shared. Once the lists are known to differ, such items are not
 * compared, because an insertion or removal may have moved them to other indexes.
 */
function shareItems(draft: unknown[], old: readonly unknown[]): boolean {
  let isSame = draft.length === old.length
  for (const [i, item] of draft.entries()) {
    const was = old[i]
    if (item === was) continue
    if (isAlike(item, was) && (isSame || !Object.isFrozen(item)) && shareUnchanged(item, was as object))
      Reflect.set(draft, i, was)
    else isSame = false
  }
  return isSame
}

type Fields = Readonly<Record<string, unknown>>

const isAlike = (a: unknown, b: unknown): a is object =>
  typeof a === "object" && typeof b === "object" && a !== null && b !== null && Array.isArray(a) === Array.isArray(b)
