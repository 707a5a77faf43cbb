import { expect, test } from "vitest"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { partsOf, type Part } from "../../../teaching/lessons/parts.ts"
import { stepLayout } from "./step-layout.ts"

const command = { type: "code", language: "console", text: ["ls"] }
const manifest = { type: "code", language: "yaml", text: ["apiVersion: v1"] }
const task = (blocks: object[] = [], hint: object[] = []) => ({ type: "check", blocks, hints: [hint] })
const question = { type: "predict", blocks: [] }
const example = { type: "words", blocks: [manifest] }

/** That of the last part that has a task. */
function layoutOf(steps: readonly object[], place = {}, cluster = {}) {
  const lesson = { steps, cluster } as Lesson
  const parts = partsOf(lesson)
  return stepLayout(lesson, {
    part: parts.at(-2) as Part,
    previous: parts.at(-3),
    isFinished: false,
    isComparing: false,
    editsInText: false,
    ...place,
  })
}

test.each([
  ["a question", [task(), question], "diagram", false],
  ["a question after a command", [task([command]), question], "diagram", true],
  ["a question about a manifest", [example, question], "diagram", false],
  ["a task without code", [task()], "terminal", true],
  ["one click", [{ type: "spotlight", blocks: [], wish: {} }, task()], "diagram", false],
  ["a click and a command", [{ type: "spotlight", blocks: [], wish: {} }, task([], [command])], "terminal", true],
  ["a manifest", [task([manifest], [command])], "task-editor", false],
  ["a manifest and a command", [task([manifest, command])], "task-editor", true],
  ["an object that must be investigated", [{ ...task([], [command, manifest]), edit: {} }], "task-editor", true],
  ["a repair after a command", [task([command]), { ...task(), edit: {} }], "task-editor", true],
  ["a task whose solution is a manifest", [task([], [manifest])], "editor", true],
])("the layout of %s", (_, steps, surface, hasTerminal) => {
  expect(layoutOf(steps)).toMatchObject({ surface, hasTerminal })
})

test("an example stays in the text if the task has its own manifest", () => {
  expect(layoutOf([example, task([manifest])]).edited).toEqual([1])
  expect(layoutOf([example, task()]).edited).toEqual([0])
})

test("an outcome gives the editor's room to the diagram", () => {
  expect(layoutOf([task([manifest])], { isFinished: true })).toMatchObject({ editor: undefined, surface: "diagram" })
})

test("a phone shows what a command did to the site that its step watches", () => {
  const watching = { ...task([command]), browser: { url: ["shop"], autoRefresh: true } }
  expect(layoutOf([watching], { isFinished: true }).surface).toBe("diagram")
  expect(layoutOf([task([command])], { isFinished: true }).surface).toBe("terminal")
})

test("for a screen reader, the editor stays in the text", () => {
  expect(layoutOf([task([manifest])], { editsInText: true })).toMatchObject({ editor: undefined, edited: [] })
})

test("a project keeps its tools, until a comparison takes the stage", () => {
  const requirement = { ...task(), title: ["Serve the shop"] }
  expect(layoutOf([task()]).projectTools).toEqual([])
  expect(layoutOf([requirement]).projectTools).toEqual(["editor", "terminal"])
  expect(layoutOf([requirement], {}, { setup: "manual" }).projectTools).toEqual(["terminal"])
  expect(layoutOf([requirement], { isComparing: true })).toMatchObject({ projectTools: [], hasTerminal: false })
})
