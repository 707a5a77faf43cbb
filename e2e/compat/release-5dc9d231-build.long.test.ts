import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { buildCommand } from "../../src/cli/commands/build.ts"
import { run } from "./cli-output.ts"
import { fixturePath } from "./release-5dc9d231.ts"

test("course/ builds as a site and as a SCORM package", async () => {
  const directory = mkdtempSync(join(tmpdir(), "orrery-compat-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const [site, zip] = [join(directory, "site"), join(directory, "own-image.zip")]
  const course = ["--lessons", fixturePath("course")]
  expect((await run(buildCommand, ...course, "--out", site)).code).toBe(0)
  expect(readFileSync(join(site, "course/index.js"), "utf8")).toContain("own-image")
  expect((await run(buildCommand, ...course, "--scorm", "own-image", "--out", zip)).code).toBe(0)
  expect(existsSync(zip)).toBe(true)
})
