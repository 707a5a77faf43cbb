/** A JSON object that is edited in place. Its keys come from users' files, so use {@link own} and {@link put}. */
export type Fields = Record<string, unknown>

export const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype

/** The value of a key, never an inherited one such as `constructor`. */
export const own = <T>(map: Readonly<Record<string, T>>, key: string): T | undefined =>
  Object.hasOwn(map, key) ? map[key] : undefined

/** Sets a key, also `__proto__`, as an ordinary property. */
export function put<T>(map: Record<string, T>, key: string, value: NoInfer<T>): T {
  Object.defineProperty(map, key, { value, writable: true, enumerable: true, configurable: true })
  return value
}

/** Copies nested objects and lists. */
export function deepCopy<T>(value: T): T {
  if (Array.isArray(value)) return value.map((item: unknown) => deepCopy(item)) as T
  if (!isFields(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, deepCopy(item)])) as T
}

/** The value at a path of keys, if there is one. */
export const valueAt = (root: unknown, ...path: readonly string[]): unknown =>
  path.reduce((value, key) => (isFields(value) ? own(value, key) : undefined), root)

/** The string at a path of keys, or "". */
export function stringAt(root: unknown, ...path: readonly string[]): string {
  const value = valueAt(root, ...path)
  return typeof value === "string" ? value : typeof value === "number" ? String(value) : ""
}

/** The object under a key, which is created if it is missing. */
export function childOf(parent: Fields, key: string): Fields {
  const child = own(parent, key)
  return isFields(child) ? child : (put(parent, key, {}) as Fields)
}
