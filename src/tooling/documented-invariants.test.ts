// The READMEs of src/ list invariants with their tests. `npm test` must run those tests.
import { globSync, readFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { parseAst, Visitor } from "vite"
import { expect, test } from "vitest"
import { filesIn, titlesIn } from "./test-tiers.ts"

const invariants = globSync("src/*/README.md").flatMap((page) => {
  const sections = readFileSync(page, "utf8").split(/^## /m)
  const table = sections.find((section) => section.startsWith("Invariants")) ?? ""
  const [, ...rows] = table.matchAll(/^\| (.+) \| (.+) \|$/gm)
  return rows.map(([, invariant = "", tests = ""]) => {
    const names = Array.from(tests.matchAll(/`(.+?)`/g), ([, name = ""]) => name)
    return [invariant, dirname(page), names] as const
  })
})

/** The files that a README in `folder` means. A name without a folder stands for every such file below it. */
function filesNamed(name: string, folder: string): readonly string[] {
  const bases = name.includes("/") ? [folder, "src", "."] : [join(folder, "**")]
  return globSync(bases.map((base) => join(base, name)))
}

/** Whether tags in titles leave none of a file's tests to `npm test`. */
function isEveryTestTagged(source: string): boolean {
  let taggedUntil = 0
  let hasQuickTest = false
  new Visitor({
    CallExpression({ callee, arguments: [title, body], start, end }) {
      if (start < taggedUntil || !body || (title?.type !== "Literal" && title?.type !== "TemplateLiteral")) return
      // A tag within a placeholder applies only to some cases.
      const text = source.slice(title.start, title.end).replaceAll(/\$\{.*?\}/g, "")
      if (!titlesIn("quick").test(text)) taggedUntil = end
      else if (/^(test|it)\b(?!\.(describe|skip)\b)/.test(source.slice(callee.start, callee.end))) hasQuickTest = true
    },
  }).visit(parseAst(source, { lang: "ts" }))
  return taggedUntil > 0 && !hasQuickTest
}

const isInNpmTest = (path: string): boolean =>
  /\.(test|spec)\.ts$/.test(path) && filesIn("quick", path).length > 0 && !isEveryTestTagged(readFileSync(path, "utf8"))

test("the tables of invariants are found", () => {
  expect(invariants.length).toBeGreaterThanOrEqual(25)
})

test.each(invariants)("npm test checks: %s", (_, folder, names) => {
  expect(names).not.toEqual([])
  for (const name of names) {
    const files = filesNamed(name, folder)
    expect(files, `${name} names no file`).not.toEqual([])
    const omitted = files.filter((path) => !isInNpmTest(path))
    expect(omitted, "these files need a test that has no tag").toEqual([])
  }
})

test("a tag on a group counts for the tests in it, and for no others", () => {
  const group = 'describe("a @slow", () => { it("b", run) })\n'
  expect(isEveryTestTagged(group)).toBe(true)
  expect(isEveryTestTagged(`${group}it.each([1])("c", run)`)).toBe(false)
})
