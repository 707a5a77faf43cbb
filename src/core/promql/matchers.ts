import type { RE2JS } from "re2js"
import { isRe2SyntaxError, loadRe2 } from "../base/re2.on-demand.ts"
import { memoised } from "../base/memo.ts"
import { refusal, success, type Result } from "../base/result.ts"
import { labelOf, type Labels } from "./labels.ts"

export type Matcher = {
  readonly name: string
  readonly op: "=" | "!=" | "=~" | "!~"
  readonly value: string
}

const patternLengthMax = 10_000

/** Compiles a pattern for `matches`, which tests the whole text. As in Prometheus 3, a dot also matches a newline. */
export const anchoredRegex: (pattern: string) => Result<RE2JS> = memoised(compile, 500, patternLengthMax)

function compile(pattern: string): Result<RE2JS> {
  if (pattern.length > patternLengthMax) {
    return refusal(`the regular expression is longer than Orrery's limit of ${patternLengthMax} characters`)
  }
  try {
    return success(loadRe2().compile(pattern, loadRe2().DOTALL))
  } catch (error) {
    if (!isRe2SyntaxError(error)) throw error
    return refusal(error.message.replace("`(?s)", "`"))
  }
}

/** Many series share a label's value, so each pattern remembers its results. */
const testerOf = memoised(
  (pattern) => {
    const regex = anchoredRegex(pattern)
    return memoised((text) => regex.ok && regex.value.matches(text), 1_000)
  },
  200,
  patternLengthMax,
)

export function matchesValue({ op, value }: Matcher, text: string): boolean {
  switch (op) {
    case "=":
      return text === value
    case "!=":
      return text !== value
    case "=~":
      return testerOf(value)(text)
    case "!~":
      return !testerOf(value)(text)
  }
}

export const matchesAll = (matchers: readonly Matcher[], labels: Labels): boolean =>
  matchers.every((matcher) => matchesValue(matcher, labelOf(labels, matcher.name)))

/** The expanded template, or undefined unless the whole text matches. */
export function replaceMatch(regex: RE2JS, text: string, template: string): string | undefined {
  const match = regex.matcher(text)
  return match.matches() ? expandGroups(match, template) : undefined
}

/** Expands `$1` and `${name}` as Go does. */
export function expandGroups(match: ReturnType<RE2JS["matcher"]>, template: string): string {
  const regex = match.pattern()
  return template.replaceAll(/\$(?:\$|(\w+)|\{(\w+)\})/g, (_, bare?: string, braced?: string) => {
    const name = bare ?? braced
    if (name === undefined) return "$"
    const index: unknown = /^(0|[1-9]\d*)$/.test(name) ? Number(name) : regex.namedGroups()[name]
    return typeof index === "number" && index <= regex.groupCount() ? (match.group(index) ?? "") : ""
  })
}
