import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { expect, test, vi } from "vitest"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { readActions } from "../../teaching/lessons/check/actions.ts"
import { runAttempts } from "../../teaching/lessons/check/attempts.ts"
import { filesIn } from "../lesson-folders.ts"
import { lessonCommand } from "./lesson.ts"

const lessons = fileURLToPath(new URL("../../../lessons", import.meta.url))

test("applies a fault or machine action in a learner script, or reports why it cannot @slow", () => {
  const files = filesIn(join(lessons, "template"))
  const lesson = readLesson(files)
  if ("problems" in lesson) throw new Error(JSON.stringify(lesson.problems))
  const attempts = [
    "fault NodeCrash node-99",
    "kill node-1/kublet",
    "fault ZoneOutage zone-b\nrun until node('node-2').ready == 'Unknown'",
  ].map((text) => ({ file: "way", ...readActions({ way: text }, "way") }))
  expect([...runAttempts(lesson, attempts, [1])]).toEqual([
    [expect.stringContaining("there is no machine node-99"), expect.stringContaining("not found on node-1"), ""],
  ])
  expect(readActions({ way: "fault Nonsense node-1" }, "way").problems).toMatchObject([
    { line: 1, message: expect.stringMatching(/^its kind must be/) },
  ])
})

test("creates a lesson in the given directory, and reports invalid files by line and field before running anything", async () => {
  const output: string[] = []
  const spies = [vi.spyOn(console, "log"), vi.spyOn(console, "error")].map((spy) =>
    spy.mockImplementation((line: string) => void output.push(line)),
  )
  const directory = mkdtempSync(join(tmpdir(), "orrery-"))
  const folder = join(directory, "40-quiet")
  expect(await lessonCommand.run(["new", folder])).toBe(0)
  const corrupt = (name: string, right: string, wrong: string): void =>
    writeFileSync(join(folder, name), readFileSync(join(folder, name), "utf8").replace(right, wrong))
  writeFileSync(
    join(folder, "lesson.de.md"),
    readFileSync(join(folder, "lesson.md"), "utf8").replace("\n:::debrief", "\n:::nachlese"),
  )
  corrupt("lesson.md", "minutes: 5", "minutes: five")
  corrupt("start/web.yaml", "replicas:", "replicaas:")
  expect(await lessonCommand.run(["check", folder])).toBe(2)
  expect(output.slice(1).map((line) => line.replace(folder, ""))).toEqual([
    '/lesson.md:4: minutes: must be a whole number from 1 to 600, not "five"',
    expect.stringMatching(/^\/lesson\.de\.md:44: there is no directive nachlese/),
    '/start/web.yaml:6:3: unknown field "spec.replicaas"',
  ])
  expect(await lessonCommand.run(["new", folder])).toBe(2)
  expect(readFileSync(join(folder, "lesson.md"), "utf8")).toContain("id: quiet\n")
  for (const spy of spies) spy.mockRestore()
  rmSync(directory, { recursive: true })
})
