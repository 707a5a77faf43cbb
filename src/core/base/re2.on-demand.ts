// Go's regular expressions.
import { RE2JS, RE2JSSyntaxException } from "re2js"

export const loadRe2 = (): typeof RE2JS => RE2JS

export const isRe2SyntaxError = (error: unknown): error is RE2JSSyntaxException => error instanceof RE2JSSyntaxException
