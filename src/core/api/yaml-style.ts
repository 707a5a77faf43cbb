export type ScalarStyle = "plain" | "single" | "double" | "literal"

/**
 * Chooses how to write a string in YAML: plain if it would parse back as the same string, as a literal block if it has
 * several lines, and quoted otherwise. The rules are those of libyaml's emitter (yaml_emitter_analyze_scalar), as
 * go-yaml uses it.
 */
export function scalarStyle(value: string, readsAsText: boolean, place: "key" | "value"): ScalarStyle {
  const { plain, single, block } = analyze(value)
  if (value.includes("\n")) return block && place === "value" ? "literal" : "double"
  if (!readsAsText || (place === "key" && breaks.test(value))) return "double"
  if (plain) return "plain"
  return single ? "single" : "double"
}

interface Allowed {
  readonly plain: boolean
  readonly single: boolean
  readonly block: boolean
}

const breaks = /[\n\r\x85\u2028\u2029]/
const firstIndicators = /^[#,[\]{}&*!|>'"%@`]/

function analyze(value: string): Allowed {
  const leading = /^[ \n\r\x85\u2028\u2029]/.test(value)
  const trailing = /[ \n\r\x85\u2028\u2029]$/.test(value)
  const spaceThenBreak = / [\n\r\x85\u2028\u2029]/.test(value)
  const breakThenSpace = /[\n\r\x85\u2028\u2029] /.test(value)
  const special = hasSpecial(value)
  const plain = !leading && !trailing && !breaks.test(value) && !special && !hasIndicators(value)
  return {
    plain,
    single: !spaceThenBreak && !breakThenSpace && !special,
    block: !value.endsWith(" ") && !spaceThenBreak && !special,
  }
}

function hasIndicators(value: string): boolean {
  if (/^(---|\.\.\.)/.test(value) || firstIndicators.test(value) || /^[?:-]([\s\0]|$)/.test(value)) return true
  return /:([\s\0]|$)/.test(value) || /(^|\s)#/.test(value)
}

/**
 * Whether a string has characters that need escaping: control characters (including tab and carriage return), a byte
 * order mark, or anything beyond 16 bits.
 */
function hasSpecial(value: string): boolean {
  for (const character of value) {
    const code = character.codePointAt(0) as number
    const printable =
      code === 0x0a ||
      (code >= 0x20 && code <= 0x7e) ||
      code === 0x85 ||
      (code >= 0xa0 && code <= 0xffff && code !== 0xfeff && (code < 0xd800 || code > 0xdfff))
    if (!printable) return true
  }
  return false
}
