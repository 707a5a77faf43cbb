import { expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import type { DiffLine, Excerpt } from "./contract.ts"
import { diffOf, excerptsOfFiles, excerptsOfObject } from "./excerpts.ts"
import { differingFields } from "./fields.ts"

const joined = (lines: readonly DiffLine[]) => lines.map(({ sign, text }) => sign.trim() + text).join("|")
const byHeading = (all: readonly Excerpt[]) =>
  Object.fromEntries(all.map(({ heading, lines }) => [heading, joined(lines)]))
const fileOf = (lines: string | undefined) => lines && `${lines.replaceAll("|", "\n")}\n`

function compare(kind: string, ...versions: (JsonObject | undefined)[]) {
  const [before, after] = versions.map((data) => data && { kind, data })
  return byHeading(excerptsOfObject({ key: "a", before, after, fields: [...differingFields(before, after)] }))
}

test.each([
  ["is empty for equal texts", "a|b", "a|b", ""],
  ["adds a new file", undefined, "a|b", "+a|+b"],
  ["removes a deleted file", "a|b", undefined, "-a|-b"],
  ["shows two lines before a change, and one after it", "a|b|c|d|e|f", "a|b|c|D|e|f", "b|c|-d|+D|e"],
  ["shows a line between two changes once", "a|b|c", "A|b|C", "-a|+A|b|-c|+C"],
  ["joins changes that are three lines apart", "a|b|c|d|e", "A|b|c|d|E", "-a|+A|b|c|d|-e|+E"],
  ["marks the gap between more distant changes", "a|b|c|d|e|f", "A|b|c|d|e|F", "-a|+A|b|…|d|e|-f|+F"],
  ["removes the common indentation, despite an empty line", "  a||    b", "  a||    c", "a||-  b|+  c"],
  ["omits a file that was binary", "a\0", "a", "…"],
  ["omits a file that becomes binary", "a", "a\0", "…"],
  ["cuts a line at 300 characters", "", "x".repeat(301), `+${"x".repeat(300)}`],
  ["shows 40 lines", "", `${"a|".repeat(39)}b`, `${"+a|".repeat(39)}+b`],
  ["omits the 41st line", "", `${"a|".repeat(40)}b`, `${"+a|".repeat(40)}…`],
])("a diff %s", (_, before, after, lines) => expect(joined(diffOf(fileOf(before), fileOf(after)))).toBe(lines))

test("a field is compared as YAML, unless it is a text of several lines", () => {
  expect(compare("ConfigMap", { a: 1, b: "x\ny\n" }, { a: "1", b: "x\nz\n", c: { d: 1 } })).toEqual({
    "data.a": '-1|+"1"',
    "data.b": "x|-y|+z",
    "data.c": "+d: 1",
  })
})

test("a changed Secret shows which values differ, but not the values", () => {
  expect(compare("Secret", { same: "a", changed: "b", old: "c" }, { same: "a", changed: "d", new: "e" })).toEqual({
    "data.changed": "-'*** (before)'|+'*** (after)'",
    "data.old": "-'***'",
    "data.new": "+'***'",
  })
})

test.each([
  ["ConfigMap", "text"],
  ["Secret", "'***'"],
])("a created or deleted %s is one excerpt, with the value %s", (kind, value) => {
  expect(compare(kind, undefined, { a: "text" })).toEqual({ "": expect.stringContaining(`+data:|+  a: ${value}`) })
  expect(compare(kind, { a: "text" }, undefined)).toEqual({ "": expect.stringContaining(`-data:|-  a: ${value}`) })
})

test("only files that differ have an excerpt", () => {
  const before = new Map(Object.entries({ same: "a", changed: "b", old: "c" }))
  const after = new Map(Object.entries({ same: "a", changed: "d", new: "e" }))
  expect(byHeading(excerptsOfFiles(before, after))).toEqual({ changed: "-b|+d", old: "-c", new: "+e" })
})

test("a difference shows up to 20 fields or files", () => {
  const entries = Array.from({ length: 21 }, (_, i) => [`a${i}`, "a"] as const)
  expect(Object.keys(compare("ConfigMap", {}, Object.fromEntries(entries)))).toHaveLength(20)
  expect(excerptsOfFiles(new Map(), new Map(entries))).toHaveLength(20)
})
