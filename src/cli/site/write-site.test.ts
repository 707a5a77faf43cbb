import { mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { writeSite } from "./write-site.ts"

test("a build replaces its own 404 page, and keeps the user's", () => {
  const directory = mkdtempSync(join(tmpdir(), "orrery-site-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  function build(text: string) {
    const paths = ["index.html", "404.html"]
    writeSite(new Map(paths.map((path) => [path, Buffer.from(text)])), directory)
    return paths.map((path) => readFileSync(join(directory, path), "utf8"))
  }
  build("first")
  expect(build("second")).toEqual(["second", "second"])
  writeFileSync(join(directory, "404.html"), "own")
  expect(build("third")).toEqual(["third", "own"])
  expect(build("fourth")).toEqual(["fourth", "own"])
  renameSync(join(directory, "404.html"), join(directory, "missing.html"))
  symlinkSync("missing.html", join(directory, "404.html"))
  expect(build("fifth")).toEqual(["fifth", "own"])
})
