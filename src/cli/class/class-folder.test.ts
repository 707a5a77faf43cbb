import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { beforeEach, expect, test } from "vitest"
import { ClassFolder, newMember } from "./class-folder.ts"

let path: string
const open = (course = "intro") => ClassFolder.open(path, course)

beforeEach(() => {
  path = mkdtempSync(join(tmpdir(), "orrery-class-"))
  return () => rmSync(path, { recursive: true, force: true })
})

test("a folder without a course takes one, keeps its codes, and then refuses other courses", async () => {
  const { settings } = await open("")
  expect((await open()).settings).toEqual({ ...settings, course: "intro" })
  for (const other of ["advanced", ""]) await expect(open(other)).rejects.toThrow("the work of the course intro")
})

test("each origin is stored once, unless it is too long", async () => {
  const folder = await open()
  for (const name of ["a", "b", "a", "c".repeat(300)]) await folder.addOrigin(`http://${name}`)
  expect((await open()).settings.origins).toEqual(["http://a", "http://b"])
})

test("a deleted folder is restored by the next write", async () => {
  const [folder, member] = [await open(), newMember("Ann")]
  rmSync(path, { recursive: true })
  await folder.writeMember(member)
  const reopened = await open()
  expect([reopened.settings, reopened.members()]).toEqual([folder.settings, [member]])
})

test("removing a student keeps their work in a hidden folder", async () => {
  const [folder, member] = [await open(), newMember("Ann")]
  await folder.writeMember(member)
  const files = [folder.workFile(member), folder.receiptFile(member)]
  for (const file of files) writeFileSync(file, "work")
  await folder.removeMember(member)
  expect([folder.members(), files.filter(existsSync)]).toEqual([[], []])
  expect(readFileSync(folder.removedFile(`${member.file}.hand-in.json`), "utf8")).toBe("work")
})

test("closing releases the lock, and damaged settings are reported", async () => {
  await (await open()).close()
  expect(existsSync(join(path, ".class/lock"))).toBe(false)
  writeFileSync(join(path, ".class/class.json"), "{")
  await expect(open()).rejects.toThrow("class.json is damaged")
})

test.each([
  ["Zoë Lee", "zoe-lee"],
  ["../a", "a"],
  ["李明", "student"],
])("the file of %s is named after %s", (name, prefix) => {
  const { id, file } = newMember(name)
  expect(file).toBe(`${prefix}-${id}`)
})
