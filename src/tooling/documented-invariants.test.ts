// The READMEs of src/ list invariants with their tests. Every `.ci/run` must run a test of each of those files.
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

const alwaysRuns = (path: string): boolean => /\.(test|spec)\.tsx?$/.test(path) && filesIn("medium", path).length > 0

test("the tables of invariants are found", () => {
  expect(invariants.length).toBeGreaterThanOrEqual(25)
})

test.each(invariants)("every .ci/run checks: %s", (_, folder, names) => {
  const files = names.flatMap((name) => {
    const named = filesNamed(name, folder)
    expect(named, `${name} names no file`).not.toEqual([])
    return named
  })
  expect(
    files.filter((path) => !alwaysRuns(path)),
    "these files need a quick or medium test",
  ).toEqual([])
})
