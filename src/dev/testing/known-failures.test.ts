import { expect, test } from "vitest"
import { expectKnownFailures, parseKnownFailures } from "./known-failures.ts"

test("the failing cases must be exactly the listed ones", () => {
  expectKnownFailures(["a", "b"], ["b", "a"])
  expect(() => expectKnownFailures(["a"], ["a", "b"])).toThrow("unexpected cases fail")
  expect(() => expectKnownFailures(["a", "b"], ["a"])).toThrow("stale ones agree")
})

test("a list has no repeated case and no reason without a case", () => {
  expect(parseKnownFailures("# Title\n\n# Reason\na b\r\nc\n")).toEqual(["a b", "c"])
  expect(() => parseKnownFailures("a\na\n")).toThrow("listed twice: a")
  expect(() => parseKnownFailures("# Title\n\n# Fixed\n\n# Reason\na\n")).toThrow("no cases: # Fixed")
})
