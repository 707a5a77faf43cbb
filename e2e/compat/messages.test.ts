import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { readSiteMessages } from "../../src/cli/course/site-messages.ts"
import { readArchive } from "../../src/tooling/archive/store.ts"

test.each(readArchive("messages"))("a translation of every string of $release still loads @slow", ({ content }) => {
  const directory = mkdtempSync(join(tmpdir(), "orrery-compat-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  writeFileSync(join(directory, "messages.de.yaml"), JSON.stringify({ interface: content }, null, 1))
  const [read] = readSiteMessages({ courses: [], drills: [] }, directory)
  const instruction = "Translations quote the placeholders. Give a text with other placeholders a new key"
  expect(read?.problems, instruction).toEqual([])
  expect(read?.messages.interface["app>menu"]).toBe(content["app>menu"])
})
