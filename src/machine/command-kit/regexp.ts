import { RE2JS, RE2JSSyntaxException } from "re2js"

/** Compiles a Go regular expression. `fail` turns the reason why it is invalid into the error to throw. */
export function compileRegexp(pattern: string, fail: (reason: string) => Error): RE2JS {
  try {
    return RE2JS.compile(pattern)
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error
    throw fail(error.message)
  }
}
