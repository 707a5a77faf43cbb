import type { RE2JS } from "re2js"
import { isRe2SyntaxError, loadRe2 } from "../../core/base/re2.on-demand.ts"

/** Compiles a Go regular expression. `fail` turns the reason why it is invalid into the error to throw. */
export function compileRegexp(pattern: string, fail: (reason: string) => Error): RE2JS {
  try {
    return loadRe2().compile(pattern)
  } catch (error) {
    if (!isRe2SyntaxError(error)) throw error
    throw fail(error.message)
  }
}
