import { expect, test } from "vitest"
import { valueInEnvFile } from "./env-file.ts"

test.each([
  ["# note\n\n  A='1' # one\nA='2'", "1"],
  ["B='x\nA=y'\nA='$B\\n'", "$B\\n"],
  ["A='two\n lines'", "two\n lines"],
  ["A= # nothing", ""],
  ["B='1'", undefined],
])("reads A from %j", (text, value) => {
  expect(valueInEnvFile(text, "A")).toEqual({ ok: true, value })
})

test.each([
  ["A=1", "line 1: value must be enclosed in single quotes"],
  ["\nA ='1'", "line 2: whitespace before '='"],
  ["A='1'#", "after closing quote"],
  ["A='1\n", "starting at line 1: unclosed single quote"],
  ["A", "missing '='"],
])("refuses %j", (text, error) => {
  expect(valueInEnvFile(text, "A")).toMatchObject({ ok: false, error: expect.stringContaining(error) as string })
})
