import { noOverload, NoValue, optionalOf, type Value } from "../values.ts"
import type { LibraryFunction } from "./strings.ts"

/** The functions of optional values. https://pkg.go.dev/github.com/google/cel-go/cel#OptionalTypes */
export const optionals: Readonly<Record<string, LibraryFunction>> = {
  "optional.of": ([value]) => optionalOf(value),
  "optional.none": () => optionalOf(undefined),
  hasValue: ([value]) => insideOf(value) !== undefined,
  value([value]) {
    const inside = insideOf(value)
    if (inside === undefined) throw new NoValue("optional.none() dereference")
    return inside
  },
  or: ([value = null, other = null]) => (insideOf(value) === undefined ? other : value),
  orValue: ([value, other = null]) => insideOf(value) ?? other,
}

/** The content of an optional value; undefined if it is empty. */
export function insideOf(value: Value | undefined): Value | undefined {
  if (!isOptional(value)) throw noOverload()
  return value.value
}

export const isOptional = (
  value: Value | undefined,
): value is { readonly is: "optional"; readonly value: Value | undefined } =>
  typeof value === "object" && value !== null && "is" in value && value.is === "optional"
