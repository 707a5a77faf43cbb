import type { RE2JS } from "re2js"
import { isRe2SyntaxError, loadRe2 } from "../../../core/base/re2.on-demand.ts"

const classes: Readonly<Record<string, string>> = {
  space: String.raw`\s`,
  digit: "0-9",
  alpha: "A-Za-z",
  alnum: "A-Za-z0-9",
  upper: "A-Z",
  lower: "a-z",
  punct: String.raw`!-\/:-@\[-\x60{-~`,
  blank: String.raw` \t`,
  xdigit: "0-9A-Fa-f",
}

/** The error for a backreference. RE2 does not support them, because it guarantees linear-time matching. */
export const backreferenceError = "backreferences in patterns are not simulated"

/**
 * Compiles POSIX basic or extended regular expressions, one per line, as alternatives. Returns undefined if they are
 * invalid, or an error for a backreference. `wrap` can surround the translated RE2 source, for example with anchors.
 */
export function compilePosixRegex(
  pattern: string,
  extended: boolean,
  ignoresCase: boolean,
  wrap = (source: string): string => source,
): RE2JS | typeof backreferenceError | undefined {
  if (/(^|[^\\])(\\\\)*\\[1-9]/.test(pattern)) return backreferenceError
  return compiled(
    wrap(
      pattern
        .split("\n")
        .map((each) => sourceOf(each, extended))
        .join("|"),
    ),
    loadRe2().LONGEST_MATCH | loadRe2().DOTALL | loadRe2().LOOKBEHINDS | (ignoresCase ? loadRe2().CASE_INSENSITIVE : 0),
  )
}

/**
 * Compiles a Perl expression, whose match is the group "match". RE2 has neither `\K` nor lookahead, so what precedes the
 * first and a lookahead at the end are matched outside that group. Undefined if the expression is invalid or needs more.
 */
export function compilePerlRegex(
  pattern: string,
  ignoresCase: boolean,
  wrap: (source: string) => string,
): RE2JS | undefined {
  const [, before = "", match = "", after = ""] = /^(?:(.*)\\K)?(.*?)(?:\(\?=(.*)\))?$/.exec(pattern) ?? []
  const flags = loadRe2().LOOKBEHINDS | (ignoresCase ? loadRe2().CASE_INSENSITIVE : 0)
  const hasAlternatives = (before + match).replaceAll(/\\.|\[[^\]]*\]|\((?:\\.|[^()\\])*\)/g, "").includes("|")
  if (pattern.includes("\n") || (match !== pattern && hasAlternatives)) return undefined
  if (![before, match, after].every((part) => compiled(part, flags))) return undefined
  return compiled(wrap(`(?:${before})(?P<match>${match})(?:${after})`), flags)
}

/** The matches of such an expression. Each search starts where the last match ended, and so before its lookahead. */
export function perlMatches(expression: RE2JS, line: string): readonly string[] {
  const matcher = expression.matcher(line)
  const found: string[] = []
  for (let from = 0; from < line.length && matcher.find(from); from = Math.max(matcher.end("match"), from + 1))
    found.push(matcher.group("match") ?? "")
  return found
}

/** Compiles an RE2 expression. Returns undefined if it is invalid. */
export function compiled(source: string, flags: number): RE2JS | undefined {
  try {
    return loadRe2().compile(source, flags)
  } catch (error) {
    if (isRe2SyntaxError(error)) return undefined
    throw error
  }
}

function sourceOf(pattern: string, extended: boolean): string {
  let source = ""
  for (let i = 0; i < pattern.length; i++) {
    const c = pattern.charAt(i)
    if (c === "[") {
      const { text, end } = bracket(pattern, i)
      source += text
      i = end
    } else if (c === "\\") source += escaped(pattern.charAt(++i), extended)
    else if (!extended && /[(){}|+?]/.test(c)) source += `\\${c}`
    // In a basic expression, "^" and "$" are anchors only at the ends of an alternative.
    else if (!extended && c === "$" && !/^($|\\[)|])/.test(pattern.slice(i + 1, i + 3))) source += String.raw`\$`
    else if (!extended && c === "^" && i > 0 && !/^\\[(|]$/.test(pattern.slice(Math.max(0, i - 2), i)))
      source += String.raw`\^`
    else if (c === "*" && (source === "" || source === "^" || source.endsWith("("))) source += String.raw`\*`
    else source += c
  }
  return source
}

function escaped(c: string, extended: boolean): string {
  if (c === "<" || c === ">") return String.raw`\b`
  if (/[(){}|+?]/.test(c)) return extended ? `\\${c}` : c
  return c === "/" ? "/" : `\\${c}`
}

function bracket(pattern: string, from: number): { readonly text: string; readonly end: number } {
  let i = from + 1
  let text = "["
  if (pattern.charAt(i) === "^") text += pattern.charAt(i++)
  for (let first = true; i < pattern.length; i++, first = false) {
    const named = /^\[:(\w+):\]/.exec(pattern.slice(i))
    const c = pattern.charAt(i)
    if (named) {
      text += classes[named[1] ?? ""] ?? ""
      i += named[0].length - 1
    } else if (c === "]" && !first) return { text: `${text}]`, end: i }
    else text += c === "\\" || c === "[" || c === "]" ? `\\${c}` : c
  }
  // The bracket is never closed. RE2 will report the error.
  return { text: "[", end: from }
}
