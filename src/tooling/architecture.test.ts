import { existsSync, globSync, readdirSync, readFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { expect, test } from "vitest"

const pages = [
  { page: "ARCHITECTURE.md", folder: "src" },
  ...globSync("src/*/README.md").map((page) => ({ page, folder: dirname(page) })),
]

const foldersIn = (folder: string) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? [entry.name] : []))

// The folders of cli/ are not modules, but belong to its commands.
test.each(pages.filter(({ folder }) => !folder.endsWith("cli")))(
  "$page lists every folder of $folder",
  ({ page, folder }) => {
    const text = readFileSync(page, "utf8")
    expect(foldersIn(folder).filter((name) => !text.includes(`\`${name}/\``))).toEqual([])
  },
)

test.each(pages)("every path in $page exists", ({ page, folder }) => {
  const bases = [".", "src", folder, ...foldersIn(folder).map((name) => join(folder, name))]
  const paths = readFileSync(page, "utf8").match(/(?<=`)[\w./-]+(\/|\.tsx?)(?=`)/g) ?? []
  expect(paths).not.toEqual([])
  expect(paths.filter((path) => !bases.some((base) => existsSync(join(base, path))))).toEqual([])
})
