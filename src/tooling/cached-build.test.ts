import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs"
import { writeFile } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { isBuilt, removeDirectory, replaceBuild } from "./cached-build.ts"
import { sourcesVersion } from "./cli-cache.ts"

function temporaryFolder() {
  const folder = mkdtempSync(join(tmpdir(), "orrery-build-"))
  onTestFinished(() => removeDirectory(folder))
  return folder
}

const writing =
  (name: string, text = "") =>
  (output: string) =>
    writeFile(join(output, name), text)

test("a build replaces the previous one only if it succeeds", async () => {
  const site = temporaryFolder()
  await replaceBuild(site, "1", writing("old"))
  const failing = (output: string) => writing("half")(output).then(() => Promise.reject(new Error("no memory")))
  await expect(replaceBuild(site, "2", failing)).rejects.toThrow("no memory")
  expect([isBuilt(site, "1"), isBuilt(site, "2"), ...readdirSync(site)]).toEqual([true, false, ".source-hash", "old"])
  await replaceBuild(site, "2", writing("new"))
  expect([isBuilt(site, "2"), ...readdirSync(site)]).toEqual([true, ".source-hash", "new"])
})

test("of two builds of the same sources, the later leaves the earlier in place", async () => {
  const site = temporaryFolder()
  await replaceBuild(site, "1", async (output) => {
    await replaceBuild(site, "1", writing("file", "earlier"))
    await writing("file", "later")(output)
  })
  expect(readFileSync(join(site, "file"), "utf8")).toBe("earlier")
})

test("the CLI is bundled again after a source is added, edited or removed, but not after a test is", () => {
  const clone = temporaryFolder()
  for (const folder of ["src/cli", "lessons/examples", "lessons/practice/incidents/causes", "archive"])
    mkdirSync(join(clone, folder), { recursive: true })
  const changes = (edit: () => void) => {
    const before = sourcesVersion(clone)
    edit()
    return sourcesVersion(clone) !== before
  }
  for (const name of ["src/cli/main.ts", "lessons/examples/web.yaml", "archive/errata.yaml", "package-lock.json"]) {
    const path = join(clone, name)
    expect(changes(() => writeFileSync(path, "1"))).toBe(true)
    expect(changes(() => utimesSync(path, 1, 1))).toBe(true)
    expect(changes(() => rmSync(path))).toBe(true)
  }
  expect(changes(() => writeFileSync(join(clone, "src/cli/main.test.ts"), "1"))).toBe(false)
})
