import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { basename, join } from "node:path"
import { expect, onTestFinished, test, vi } from "vitest"
import { filesIn, filesToRun, filesWithSlowTests } from "./test-files.ts"
import { hasTitleFilter, titlesIn } from "./test-tiers.ts"

/** Writes the files to a temporary folder, and returns a glob for them. */
function globOf(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), "orrery-tiers-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  return join(folder, "*")
}

test.each([
  ["quick", ["a"]],
  ["medium", ["a", "b"]],
  ["slow", ["a", "b", "c"]],
  ["long", ["a", "b", "c", "d"]],
] as const)("a %s run includes the files and titles %j", (tier, expected) => {
  const glob = globOf({
    a: 'test("one @slow"); test("two")',
    b: 'test("one @slow"); test("two @medium")',
    c: 'describe("one @slow", () => test("two @medium"))',
    d: "// @long\r\n",
  })
  const names = filesIn(tier, glob).map((path) => basename(path))
  expect(names.toSorted()).toEqual(expected)
  const titles = ["a mail to me@slow.example", "b @medium", "c has\ntwo lines @slow", "d is a group @long with a test"]
  expect(titles.filter((title) => titlesIn(tier).test(title)).map((title) => title[0])).toEqual(expected)
})

test("a file has slow tests if one of its titles has the tag", () => {
  const glob = globOf({ a: 'test("one @slow")\n', c: "// @long\n", d: 'test("one")\n' })
  const names = filesWithSlowTests(glob).map((path) => basename(path))
  expect(names.toSorted()).toEqual(["a"])
})

test.each([
  ["", false],
  ['test.use({}); test.beforeEach(run); it.each([1])("c @slow", run)', false],
  ['it.each([1])("c", run)', true],
  ["test(title, run)", true],
  ['test(`c${isSlow ? " @slow" : ""}`, run)', true],
  ["testTranscripts(folder)", true],
])("beside a slow group, the code `%s` has a quick test: %s", (code, isQuick) => {
  const glob = globOf({ a: `describe("a @slow", () => { it("b", run) })\n${code}` })
  expect(filesIn("quick", glob)).toHaveLength(isQuick ? 1 : 0)
})

test("a list narrows the files of a run", () => {
  onTestFinished(() => void vi.unstubAllEnvs())
  const glob = globOf({ a: "", b: "" })
  vi.stubEnv("ORRERY_TEST_LIST", undefined)
  const [first = "", ...others] = filesToRun(glob)
  expect(others).toHaveLength(1)
  vi.stubEnv("ORRERY_TEST_LIST", globOf({ list: `${first}\nother` }).replace("*", "list"))
  expect(filesToRun(glob)).toEqual([first])
})

test("only an option that selects titles asks for cases by name", () => {
  const args = ["-t", "--testNamePattern=a", "-g", "--grep", "--grep-invert", "--trace", "a-t"]
  expect(args.filter((arg) => hasTitleFilter(["run", arg]))).toEqual(args.slice(0, 4))
})

test("a misspelled tag of a file is an error", () => {
  expect(() => filesIn("quick", globOf({ a: "// @slwo\n" }))).toThrow('names the tier "slwo"')
})

test("a whole file cannot be slow, because that would hide its quick tests", () => {
  expect(() => filesIn("quick", globOf({ a: "// @slow\n" }))).toThrow("Tag the titles of its slow tests")
})

test("no file has a tier in its name, where it would have no effect @medium", () => {
  expect(filesIn("long", "{src,e2e}/**/*.{slow,content,long}.{test,spec}.ts")).toEqual([])
})
