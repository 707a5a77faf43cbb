import { expect, test } from "vitest"
import { lineBreakBetween } from "./indent-enter.ts"

test.each([
  ["a list directly under its key", "  env:", "\n  - name: A", 2],
  ["an indented list", "  env:", "\n      - name: A", 6],
  ["a key before the outer list's next item", "  - valueFrom:", "\n  - name: A", 6],
  ["a field of an item", "  - name: B", "\n  - name: A", 4],
  ["a key at the end", "spec:", "", 2],
])("Enter indents without the schemas: %s", (_name, before, after, spaces) => {
  expect(lineBreakBetween(before, after)).toBe(`\n${" ".repeat(spaces)}`)
})
