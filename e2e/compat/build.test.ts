// @long
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { buildCommand } from "../../src/cli/commands/build.ts"
import { run } from "./cli-output.ts"
import { filesOfRelease } from "./release-files.ts"

test.each([
  ["5dc9d231", "own-image", "own-image"],
  ["0472ffac", "launch", "all"],
])("the course of %s builds as a site and as a SCORM package", async (release, lesson, packaged) => {
  const directory = mkdtempSync(join(tmpdir(), "orrery-compat-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const [site, zip] = [join(directory, "site"), join(directory, "package.zip")]
  const course = ["--lessons", filesOfRelease(release).fixturePath("course")]
  expect((await run(buildCommand, ...course, "--out", site)).code).toBe(0)
  expect(readFileSync(join(site, "course/index.js"), "utf8")).toContain(lesson)
  expect((await run(buildCommand, ...course, "--scorm", packaged, "--out", zip)).code).toBe(0)
  expect(existsSync(zip)).toBe(true)
})
