import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, expect, it, onTestFinished, vi } from "vitest"
import { readLibrary } from "../../teaching/lessons/read/library.ts"
import { checkCourse } from "./check-course.ts"
import { readSiteMessages, writeMessagesTemplate } from "./site-messages.ts"
import type { MessagesRead } from "../../teaching/lessons/contract.ts"

const directory = mkdtempSync(join(tmpdir(), "orrery-messages-"))
afterAll(() => rmSync(directory, { recursive: true }))
const path = join(directory, "messages.pl.yaml")
const course = { courses: [{ title: "Week 1: Pods", lessons: [] }], drills: [] }

function read(text: string): MessagesRead | undefined {
  writeFileSync(path, text)
  return readSiteMessages(course, directory)[0]
}

it("adds the missing keys, with the language's plural forms, and keeps what is translated @slow", () => {
  writeFileSync(path, "interface:\n  app>menu: No # checked\n")
  writeMessagesTemplate(course, directory, "pl")
  const text = readFileSync(path, "utf8")
  for (const part of ["No # checked", '"Week 1: Pods": ""', '# Language\n  app>language: ""', "goals>points_few"])
    expect(text).toContain(part)
  expect(read(text)).toMatchObject({ problems: [], messages: { interface: { "app>menu": "No" } } })
  expect(readLibrary({ "messages.pl.yaml": text }).drills).toEqual([])
})

it.each([
  ["lesson>next: Dalej", "lacks the placeholder {{title}}"],
  ["lesson>next: Dalej {{tytuł}}", "{{tytuł}} is not a placeholder"],
  ["lesson>next: {{title}}", "must be text in quotes"],
])("reports %s, and leaves it out", (entry, problem) => {
  const found = read(`interface:\n  ${entry}`)
  expect(found?.problems[0]).toContain(`${path}:2: `)
  expect(found?.problems[0]).toContain(problem)
  expect(found?.messages.interface).toEqual({})
})

it.each([
  ["app>menuu", "Did you mean app>menu?"],
  ["age>heartbeat", "You can delete it"],
])("warns once about the unknown key %s, keeps the other texts, and passes the check", (key, advice) => {
  const found = read(`interface:\n  ${key}: Puls\n  app>language: Język`)
  expect(found?.messages.interface).toEqual({ "app>language": "Język" })
  const [errors, log] = [vi.spyOn(console, "error").mockReturnValue(), vi.spyOn(console, "log").mockReturnValue()]
  onTestFinished(() => [errors, log].forEach((spy) => spy.mockRestore()))
  const library = { ...readLibrary({}), messageFiles: readSiteMessages(course, directory) }
  expect(checkCourse(library, directory, { students: [], seeds: 1, only: undefined })).toBe(0)
  expect(errors.mock.calls).toEqual([[`warning: ${path}:2: ${key}: unknown key, so its text is not used. ${advice}`]])
})

it("does not let a translation stand in for a variant that says something else", () => {
  const found = read('interface: {"line>why/last-heard": "{{host}}: {{renewed}}"}')
  expect(found?.messages.interface["line>why/last-heard_never"]).toBe("{{host}} has never sent a heartbeat.")
})
