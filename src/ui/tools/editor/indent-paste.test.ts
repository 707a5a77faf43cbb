import { expect, test } from "vitest"
import { indentPaste } from "./indent-paste.ts"

const probe = "probe:\n  port: 80\n"

test.each([
  ["on an indented line", probe, "    ", "", "probe:\n      port: 80"],
  ["before a field", probe, "  ", "image: a", "probe:\n    port: 80\n  "],
  ["after a field", probe, "  - name: a", "", "\n    probe:\n      port: 80"],
  ["after a key", "- name: A\r\n  value: b", "  env:", "", "\n  - name: A\n    value: b"],
  ["an item after another", "- name: A\n  value: b", "    value: c", "", "\n  - name: A\n    value: b"],
  [
    "an item on a new line after another",
    "- name: A\n  value: b",
    "    value: c\n    ",
    "",
    "\n  - name: A\n    value: b",
  ],
  ["at the margin", probe, "", "", undefined],
  ["text that has its indentation", "probe:\n      port: 80", "    ", "", undefined],
  ["a value", "nginx:1.27", "  image: ", "", undefined],
  ["within braces", "port: 80", "  httpGet: {", "}", undefined],
])("pasting %s", (_, pasted, before, after, expected) => {
  expect(indentPaste(pasted, before, after)).toBe(expected)
})
