import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, expect, onTestFinished, test, vi } from "vitest"
import { checkLesson } from "../../src/cli/check-lesson.ts"
import { filesIn } from "../../src/cli/lesson-folders.ts"
import { begin, finishStep, goalsAt, waiting } from "../../src/teaching/lessons/lesson-state.ts"
import { readLesson } from "../../src/teaching/lessons/read/lesson.ts"

const inputOf = (name: string): string => join(import.meta.dirname, "../inputs/authoring", name)

function check(folder: string): { readonly exitCode: number; readonly output: string } {
  const spies = [vi.spyOn(console, "log").mockReturnValue(), vi.spyOn(console, "error").mockReturnValue()]
  const exitCode = checkLesson(folder, { seeds: 1 })
  const output = spies.flatMap(({ mock }) => mock.calls).join("\n")
  vi.restoreAllMocks()
  return { exitCode, output }
}

test.each(["plain-lesson", "lesson-file-option", "project"])("%s passes its check @slow", (name) => {
  const { exitCode, output } = check(inputOf(name))
  expect(exitCode, output).toBe(0)
})

test("a lesson without solve.txt passes its check with a warning @slow", () => {
  const folder = mkdtempSync(join(tmpdir(), "orrery-unsolved-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  cpSync(join(inputOf("plain-lesson"), "lesson.md"), join(folder, "lesson.md"))
  expect(check(folder)).toMatchObject({ exitCode: 0, output: expect.stringContaining("put a solve.txt beside it") })
})

test("a claim that something is not simulated fails once its command works @slow", () => {
  const folder = mkdtempSync(join(tmpdir(), "orrery-claim-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  cpSync(inputOf("plain-lesson"), folder, { recursive: true })
  writeFileSync(join(folder, "not-simulated.yaml"), "Nodes: {run: kubectl get nodes, prints: not simulated}")
  expect(check(folder)).toMatchObject({
    exitCode: 2,
    output: expect.stringContaining("is not listed as not simulated"),
  })
  const text = readFileSync(join(folder, "lesson.md"), "utf8")
  writeFileSync(join(folder, "lesson.md"), text.replace("goals:", "fidelity: {Nodes: not simulated}\ngoals:"))
  expect(check(folder)).toMatchObject({ exitCode: 1, output: expect.stringContaining("Nodes may be simulated by now") })
})

test("requirements open together, and skipping them keeps those that are met @slow", () => {
  const lesson = readLesson(filesIn(inputOf("project")))
  assert("steps" in lesson)
  const [walk] = begin(lesson)
  expect(goalsAt(lesson, waiting(lesson, walk) ?? -1)).toEqual(["exposed", "described"])
  const [skipped] = finishStep(lesson, walk, 2, "skipped", ["described"])
  expect(skipped.past).toEqual({ 1: "skipped", 2: "done" })
  expect(goalsAt(lesson, waiting(lesson, skipped) ?? -1)).toEqual(["serves", "recovers"])
})
