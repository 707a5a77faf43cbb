import { expect, test } from "vitest"
import { compilePosixRegex, backreferenceError } from "./patterns.ts"

const finds = (pattern: string, text: string, extended = true): string | undefined => {
  const expression = compilePosixRegex(pattern, extended, false)
  return typeof expression === "object" ? (expression.exec(text)?.[0] as string | undefined) : expression
}

test.each([
  ["(a+)+b", "a+b"],
  ["a*a*a*a*a*a*a*a*b", "b"],
  ["(x?){30}x{30}", "a text of many a"],
])("matches %s in linear time", (pattern) => {
  expect(finds(pattern, "a".repeat(20_000))).toBeUndefined()
})

test.each([
  ["a|ab", "abc", "ab"],
  [String.raw`([0-9]{1,3}\.){3}[0-9]{1,3}`, "at 10.0.0.12,", "10.0.0.12"],
  ["[[:punct:]]+", "a/[b]", "/["],
  [String.raw`\<b`, "ab b", "b"],
  ["a{2}", "aab", "aa"],
  ["^[^ ]+", "one two", "one"],
])("finds the leftmost-longest match of %s", (pattern, text, found) => {
  expect(finds(pattern, text)).toBe(found)
})

test("treats extended operators as literals in basic expressions", () => {
  expect(finds("(a+)", "x(a+)", false)).toBe("(a+)")
  expect(finds(String.raw`\(a\)\+`, "xaa", false)).toBe("aa")
})

test("rejects backreferences", () => {
  expect(compilePosixRegex(String.raw`(a)\1`, true, false)).toBe(backreferenceError)
  expect(finds(String.raw`a\\1`, String.raw`a\1`)).toBe(String.raw`a\1`)
})
