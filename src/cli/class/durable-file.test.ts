import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { beforeEach, expect, test } from "vitest"
import { writeDurably } from "./durable-file.ts"

let folder: string
const pathOf = (name: string) => join(folder, name)
const read = (name: string) => readFileSync(pathOf(name), "utf8")

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "orrery-class-"))
  writeFileSync(pathOf("ada"), "old work", { mode: 0o644 })
  return () => rmSync(folder, { recursive: true, force: true })
})

test("a write replaces the file and removes what an interrupted write left", async () => {
  writeFileSync(pathOf(".ada.tmp"), "unfinished")
  await writeDurably(pathOf("ada"), "new")
  expect(read("ada")).toBe("new")
  expect(readdirSync(folder)).toEqual(["ada"])
})

test.skipIf(process.platform === "win32")("only the owner can read a new or replaced file", async () => {
  for (const name of ["ada", "ben"]) {
    await writeDurably(pathOf(name), "new")
    expect(statSync(pathOf(name)).mode & 0o777).toBe(0o600)
  }
})

test("a failed write is reported and keeps the old content", async () => {
  mkdirSync(pathOf(".ada.tmp"))
  await expect(writeDurably(pathOf("ada"), "new")).rejects.toMatchObject({ syscall: "open" })
  expect(read("ada")).toBe("old work")
})

test("files that are written at once each get their own content", async () => {
  const names = ["ada", "ben", "cy"]
  await Promise.all(names.map((name) => writeDurably(pathOf(name), name)))
  expect(names.map(read)).toEqual(names)
})
