/**
 * Freezes a JSON-like value recursively and returns it. An object that is already frozen is assumed to be deeply frozen
 * and is skipped, so other code must not freeze an object whose nested objects are unfrozen.
 */
export function deepFreeze<T>(value: T): T {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value
  // Freeze the object before visiting its fields. The reverse order takes V8 off its fast paths.
  Object.freeze(value)
  if (Array.isArray(value)) {
    // Loop by index, because `for...in` converts each index to a string.
    for (let i = 0; i < value.length; i++) deepFreeze(value[i])
    return value
  }
  for (const key in value) freezeField(value, key)
  return value
}

const longList = 16

/**
 * Whether to cache results computed from `item`. This pays off for a frozen object in a long list, because successive
 * versions of the list share their unchanged items.
 */
export const isSharedItem = (item: unknown, list: readonly unknown[]): item is object =>
  list.length >= longList && typeof item === "object" && item !== null && Object.isFrozen(item)

/**
 * Deep-freezes one field. This is a separate function because V8 collects no type feedback for a keyed read inside
 * `for...in`, and would deoptimize the loop in `deepFreeze` repeatedly.
 */
function freezeField<T extends object>(value: T, key: keyof T): void {
  const item = value[key]
  if (typeof item === "object" && item !== null) deepFreeze(item)
}
