// The READMEs of src/ list invariants with their tests. `npm test` must run those tests.
import { globSync, readFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { expect, test } from "vitest"
import { filesIn } from "./test-files.ts"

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

const isInNpmTest = (path: string): boolean => /\.(test|spec)\.tsx?$/.test(path) && filesIn("quick", path).length > 0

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
