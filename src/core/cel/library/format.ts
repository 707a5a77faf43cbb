import { celString } from "./conversions.ts"
import { textOf, type LibraryFunction } from "./strings.ts"
import { isFields, isList, noOverload, NoValue, typeName, type Value } from "../values.ts"

/**
 * Implements CEL's `format` method, as in `"%s and %d".format(["a", 1])`.
 * https://pkg.go.dev/github.com/google/cel-go/ext#Strings
 */
export const format: LibraryFunction = ([pattern, list = null], spend) => {
  const items = isList(list) ? [...list.items] : []
  return textOf(pattern).replaceAll(
    /%(?:%|(?:\.(\d{1,2}))?([a-zA-Z]))/g,
    (clause: string, digits: string | undefined, letter: string | undefined) => {
      if (letter === undefined) return "%"
      const value = items.shift()
      if (value === undefined) throw new NoValue("could not parse formatting string: index out of range")
      const make = Object.hasOwn(clauses, letter) ? clauses[letter] : undefined
      if (!make)
        throw new NoValue(
          `could not parse formatting string: unrecognized formatting clause ${JSON.stringify(clause.slice(-1))}`,
        )
      const made = make(value, Number(digits ?? 6))
      spend(made.length / 10)
      return made
    },
  )
}

const whole = (value: Value, radix: number): string => {
  if (typeof value === "bigint") return value.toString(radix)
  if (typeof value === "boolean" && radix === 2) return value ? "1" : "0"
  throw noOverload()
}

const clauses: Readonly<Record<string, (value: Value, digits: number) => string>> = {
  s: shown,
  d: (value) => (typeof value === "number" ? shown(value) : whole(value, 10)),
  f: (value, digits) =>
    typeof value === "number" || typeof value === "bigint" ? Number(value).toFixed(digits) : shown(value),
  b: (value) => whole(value, 2),
  o: (value) => whole(value, 8),
  x: (value) => whole(value, 16),
  X: (value) => whole(value, 16).toUpperCase(),
}

function shown(value: Value): string {
  if (value === null) return "null"
  if (isList(value)) return `[${value.items.map(shown).join(", ")}]`
  if (isFields(value))
    return `{${[...value]
      .map(([key, each]) => `${shown(key)}: ${shown(each)}`)
      .toSorted()
      .join(", ")}}`
  return typeof value === "object" && value.is === "type"
    ? value.value
    : typeof value === "object" && value.is === "optional"
      ? typeName(value)
      : celString(value)
}
