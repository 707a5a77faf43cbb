import type { RE2JS } from "re2js"
import { loadRe2 } from "../../core/base/re2.on-demand.ts"
import { goQuote } from "../../core/api/go-text.ts"
import { memoised } from "../../core/base/memo.ts"
import { readFolder, type Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { compileRegexp } from "../../machine/command-kit/regexp.ts"

/** Whether a path matches a shell pattern with `*`, `**`, `?`, `[…]` and `{a,b}`. */
export const matchesGlob = (pattern: string, path: string): boolean => compiledGlob(pattern).matches(path)

const globsCachedMax = 500

function regexpOf(pattern: string): string {
  return pattern.replaceAll(/\*\*|\[[^\]]+\]|\{[^{}]*\}|[^]/g, (token) => {
    if (token === "**") return ".*"
    if (token === "*" || token === "?") return token === "*" ? "[^/]*" : "[^/]"
    if (token.length === 1) return loadRe2().quote(token)
    return token.startsWith("[")
      ? token.replace("[!", "[^")
      : `(${token.slice(1, -1).split(",").map(regexpOf).join("|")})`
  })
}

const compiledGlob = memoised(
  (pattern: string): RE2JS =>
    compileRegexp(regexpOf(pattern), () => commandError(`syntax error in pattern ${goQuote(pattern)}`)),
  globsCachedMax,
)

const hasWildcard = (text: string): boolean => /[*?[]/.test(text)

/** The files and directories that match a pattern. Upstream: Go's filepath.Glob. */
export function* pathsMatching(pattern: string): Run<readonly string[]> {
  if (!hasWildcard(pattern)) return []
  const cut = pattern.lastIndexOf("/") + 1
  const [above, last] = [pattern.slice(0, cut), pattern.slice(cut)]
  const folders = hasWildcard(above) ? (yield* pathsMatching(above.slice(0, -1))).map((path) => `${path}/`) : [above]
  const paths: string[] = []
  for (const folder of folders) {
    const entries = yield* readFolder(folder || ".")
    const names = "problem" in entries ? [] : entries.map((entry) => entry.replace(/\/$/, ""))
    paths.push(...names.filter((name) => matchesGlob(last, name)).map((name) => folder + name))
  }
  return paths
}
