import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { writeSite } from "./write-site.ts"

/** An empty directory. `build` writes two pages with the same text into it, and returns what they then contain. */
function newSite() {
  const directory = mkdtempSync(join(tmpdir(), "orrery-site-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  function build(text: string) {
    const paths = ["index.html", "404.html"]
    writeSite(new Map(paths.map((path) => [path, Buffer.from(text)])), directory)
    return paths.map((path) => readFileSync(join(directory, path), "utf8"))
  }
  return { directory, build }
}

test("a build replaces its own 404 page, and keeps the user's", () => {
  const { directory, build } = newSite()
  build("first")
  expect(build("second")).toEqual(["second", "second"])
  writeFileSync(join(directory, "404.html"), "own")
  expect(build("third")).toEqual(["third", "own"])
  expect(build("fourth")).toEqual(["fourth", "own"])
})

// By default, only administrators can create them on Windows.
test.skipIf(process.platform === "win32")("a build keeps a 404 page that is a link (needs symbolic links)", () => {
  const { directory, build } = newSite()
  writeFileSync(join(directory, "missing.html"), "own")
  symlinkSync("missing.html", join(directory, "404.html"))
  expect(build("first")).toEqual(["first", "own"])
})
