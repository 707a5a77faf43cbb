import { isObject, type Json } from "../base/json.ts"

/** JSON as Go's encoder writes it: keys sorted, and `<`, `>`, `&` and the two line separators escaped. */
export const goJson = (value: Json): string => escaped(JSON.stringify(sorted(value)))

/** Like `goJson`, but indented by four spaces, as in `kubectl get -o json`. */
export const goJsonIndented = (value: Json): string => escaped(JSON.stringify(sorted(value), null, 4))

/**
 * Variants of `goJson` and `goJsonIndented` for values that the real kubectl holds in Go structs. Go writes a struct's
 * fields in declaration order, so these do not sort the keys.
 */
export const goJsonOfType = (value: Json): string => escaped(JSON.stringify(value))
export const goJsonOfTypeIndented = (value: Json): string => escaped(JSON.stringify(value, null, 4))

const escaped = (text: string): string =>
  text.replaceAll(/[<>&\u2028\u2029]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`)

/** The value with its keys sorted recursively. */
export function sorted(value: Json): Json {
  if (Array.isArray(value)) return value.map((item: Json) => sorted(item))
  if (!isObject(value)) return value
  // JavaScript puts integer-like keys first however they are sorted here. That nearly always matches Go's order.
  return Object.fromEntries(
    Object.keys(value)
      .toSorted(byText)
      .map((key) => [key, sorted(value[key] as Json)]),
  )
}

export const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)
