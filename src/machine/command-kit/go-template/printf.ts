import { utf8ToBytes } from "@noble/hashes/utils.js"
import { goQuote } from "../../../core/api/go-text.ts"
import { goSyntax } from "../../../core/api/go-values.ts"
import { CallError, Float, isList, toJson, typeName, unwrapped, valueText, type Value } from "./values.ts"

const verb = /%([-+# 0]*)(\d+)?(?:\.(\d+)?)?(.)/gsu

const widthMax = 1_000_000
/** The highest precision that JavaScript's `toFixed` and similar methods accept. */
const precisionMax = 100

/** Go's `fmt.Sprintf` for the values that templates have. https://pkg.go.dev/fmt */
export function sprintf(format: string, values: readonly Value[]): string {
  let next = 0
  const text = format.replaceAll(
    verb,
    (all, flags: string, width: string | undefined, precision: string | undefined, letter: string) => {
      if (letter === "%") return "%"
      if (next >= values.length) return `%!${letter}(MISSING)`
      const value = unwrapped(values[next++]) ?? null
      const shown = shownAs(letter, value, flags, all.includes(".") ? Number(precision ?? 0) : undefined)
      return padded(shown, flags, Number(width ?? 0), typeof value === "number")
    },
  )
  const surplus = values
    .slice(next)
    .map((value) => (value === undefined || value === null ? "<nil>" : `${typeName(value)}=${valueText(value)}`))
  return surplus.length === 0 ? text : `${text}%!(EXTRA ${surplus.join(", ")})`
}

function shownAs(letter: string, value: Value, flags: string, precision: number | undefined): string {
  if (letter === "v") return flags.includes("#") ? goSyntax(toJson(value)) : valueText(value)
  if (letter === "T") return typeName(value)
  if (typeof value === "string") return textAs(letter, value, precision)
  if (typeof value === "number" || value instanceof Float) return numberAs(letter, value, flags, precision)
  if (typeof value === "boolean" && letter === "t") return String(value)
  if (isList(value)) return `[${value.map((item) => shownAs(letter, item, flags, precision)).join(" ")}]`
  return wrongVerb(letter, value)
}

function textAs(letter: string, value: string, precision = Infinity): string {
  const cut = Array.from(value).slice(0, precision).join("")
  if (letter === "s") return cut
  if (letter === "q") return goQuote(cut)
  const hex = Array.from(utf8ToBytes(value), (byte) => byte.toString(16).padStart(2, "0")).join("")
  if (letter === "x") return hex
  return letter === "X" ? hex.toUpperCase() : wrongVerb(letter, value)
}

const bases: Readonly<Record<string, number>> = { b: 2, o: 8, d: 10, x: 16, X: 16 }

function numberAs(letter: string, number: number | Float, flags: string, precision: number | undefined): string {
  const value = number instanceof Float ? number.value : number
  const base = bases[letter]
  const plus = flags.includes("+") && value >= 0 ? "+" : ""
  if (Number.isInteger(number)) {
    if (base === undefined) return wrongVerb(letter, value)
    const digits = value.toString(base)
    return plus + (letter === "X" ? digits.toUpperCase() : digits)
  }
  if ((precision ?? 0) > precisionMax) throw new CallError(`a precision above ${precisionMax} is not simulated`)
  if (letter === "f" || letter === "F") return plus + value.toFixed(precision ?? 6)
  if (letter === "e") return plus + value.toExponential(precision ?? 6).replace(/e([+-])(\d)$/, "e$10$2")
  return letter === "g"
    ? plus + valueText(precision === undefined ? value : Number(value.toPrecision(precision || 1)))
    : wrongVerb(letter, number)
}

const wrongVerb = (letter: string, value: Value): string =>
  value === null ? `%!${letter}(<nil>)` : `%!${letter}(${typeName(value)}=${valueText(value)})`

function padded(text: string, flags: string, width: number, isNumber: boolean): string {
  if (width > widthMax) throw new CallError(`a width above ${widthMax} is not simulated`)
  const missing = Math.max(0, width - Array.from(text).length)
  if (flags.includes("-")) return text + " ".repeat(missing)
  if (flags.includes("0") && isNumber) return text.replace(/^[-+]?/, (sign) => sign + "0".repeat(missing))
  return " ".repeat(missing) + text
}
