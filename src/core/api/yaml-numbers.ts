// The plain scalars that go-yaml reads as numbers: those of YAML 1.1 (`0644`, `0x1f`, `0b11`) except base 60 (`1:30`
// stays a string), plus floats without a point (`1e3`) and Go's `0o` prefix.

const radixOf: Readonly<Record<string, number>> = { "0x": 16, "0o": 8, "0b": 2 }

export function wholeNumber(text: string): number | undefined {
  const [, sign, prefix = "", rest = ""] = /^([+-]?)(0[xob]|0(?=\d))?([\da-f]+)$/i.exec(text.replaceAll("_", "")) ?? []
  const radix = prefix === "" ? 10 : (radixOf[prefix.toLowerCase()] ?? 8)
  if (sign === undefined || rest.split("").some((digit) => Number.parseInt(digit, 16) >= radix)) return undefined
  const size = Number.parseInt(rest, radix)
  return sign === "-" && size !== 0 ? -size : size
}

export function fraction(text: string): number | undefined {
  if (/^[-+]?\.(inf|Inf|INF)$/.test(text)) return text.startsWith("-") ? -Infinity : Infinity
  if (/^\.(nan|NaN|NAN)$/.test(text)) return NaN
  const digits = text.replaceAll("_", "")
  // Text that overflows a float, such as the commit hash 123e456, stays a string.
  if (!Number.isFinite(Number(digits))) return undefined
  return /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i.test(digits) ? Number(digits) : undefined
}
