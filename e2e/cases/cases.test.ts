import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, it } from "vitest"
import { runCase } from "../../src/dev/testing/case-runner.ts"

const names = readdirSync(import.meta.dirname, { recursive: true, encoding: "utf8" })

it.each(names.filter((name) => name.endsWith(".case")))("%s @slow", (name) => {
  expect(runCase(readFileSync(join(import.meta.dirname, name), "utf8"))).toEqual([])
})

it("reports each failed check with its line and the output @slow", () => {
  expect(runCase("$ echo a\nexpect ^3/3\nreject ^a\nexpect ^a")).toEqual([
    "line 2: expect ^3/3\n$ echo a\na\n[exit 0]",
    "line 3: reject ^a\n$ echo a\na\n[exit 0]",
  ])
})

it.each(["expect a", "$ true\nexpekt a", "run soon", "$ cat <<END\na"])(
  "rejects the malformed case %j @slow",
  (text) => {
    expect(() => runCase(text)).toThrow(/^line \d: /)
  },
)
