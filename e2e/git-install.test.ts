// @long
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { expect, onTestFinished, test } from "vitest"
import { copySources, install, orrery, shell, withServer } from "./support/installation.ts"
import { libraryExample, libraryOutput } from "./support/library-example.ts"

// Needs the npm registry or a warm cache, because npm installs the build tools in a temporary clone.
test("an install from a Git URL builds the site, the CLI and the library from a fresh clone", async () => {
  const directory = mkdtempSync(join(tmpdir(), "orrery-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const repository = join(directory, "repository")
  const project = join(directory, "project")
  copySources(repository)
  shell(repository, "git init -q && git add -A && git -c user.name=test -c user.email=test@example.com commit -qm test")
  expect(install(project, `git+${pathToFileURL(repository).href}`)).toBeLessThan(40e6)
  expect(orrery(project, "swarm", "--seeds", "1")).toContain("1 of 1 seeds passed")
  writeFileSync(join(project, "example.mjs"), libraryExample())
  expect(shell(project, "node example.mjs")).toMatch(libraryOutput)
  const page = await withServer(project, ["--port", "0"], async (url) => (await fetch(url)).text())
  expect(page).toContain('src="./assets/')
}, 900_000)
