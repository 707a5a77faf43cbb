import { isObject, type Json } from "../base/json.ts"
import { goQuote } from "./go-text.ts"

/** Formats a decoded JSON value like Go's `%v`: "map[a:1 b:[2 3]]". */
export function goText(value: Json | undefined, nothing = "<nil>"): string {
  if (value === undefined || value === null) return nothing
  if (typeof value === "string") return value
  if (typeof value === "number") return wholeText(value)
  if (typeof value === "boolean") return String(value)
  if (!isObject(value)) return `[${value.map((item) => goText(item)).join(" ")}]`
  return `map[${Object.keys(value)
    .toSorted()
    .map((key) => `${key}:${goText(value[key])}`)
    .join(" ")}]`
}

const wholeText = (value: number): string => (Number.isInteger(value) ? String(value) : goFloat(value))

/**
 * Formats a float like Go's `%v`: the shortest digits that round-trip. Exponent notation is used for values below 1e-4
 * and from a million upwards.
 */
function goFloat(value: number): string {
  const [digits = "", exponentText = "0"] = value.toExponential().split("e")
  const exponent = Number(exponentText)
  if (exponent >= -4 && exponent < 6) return String(value)
  return `${digits}e${exponent < 0 ? "-" : "+"}${String(Math.abs(exponent)).padStart(2, "0")}`
}

/** Formats a value like Go's `%#v`: as the Go source of an untyped value. */
export function goSyntax(value: Json): string {
  if (value === null) return "interface {}(nil)"
  if (typeof value === "string") return goQuote(value)
  if (!isObject(value))
    return Array.isArray(value)
      ? `[]interface {}{${value.map((item: Json) => goSyntax(item)).join(", ")}}`
      : goText(value)
  return `map[string]interface {}{${Object.keys(value)
    .toSorted()
    .map((key) => `${goQuote(key)}:${goSyntax(value[key] as Json)}`)
    .join(", ")}}`
}

/** The name of the Go type that a JSON value is decoded to. */
export function goType(value: Json): string {
  if (typeof value === "string") return "string"
  if (typeof value === "boolean") return "bool"
  if (typeof value === "number") return Number.isInteger(value) ? "int64" : "float64"
  if (value === null) return "<nil>"
  return isObject(value) ? "map[string]interface {}" : "[]interface {}"
}
