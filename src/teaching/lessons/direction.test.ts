import { expect, test } from "vitest"
import type { Lesson } from "./contract.ts"
import { directionAt, directionOfOutcome } from "./direction.ts"
import { expressionsOf } from "./expressions.ts"
import { readLesson } from "./read/lesson.ts"
import { stepIds } from "./step-ids.ts"

const read = (first: string, second = ""): ReturnType<typeof readLesson> =>
  readLesson({
    "lesson.md": `---
id: directed
title: Directed
minutes: 5
diagram: {show: [nodes], wording: plain}
goal: {id: done, expect: "true"}
---
${first}
Text.

:::predict{#guess answer="a"}
Which?
- a: This
- b: That
:::
${second}
::run{until="true"}
:::explain{for="guess"}
Because.
:::
::check{goal="done"}
:::debrief
Done.
:::
`,
  })

function lessonOf(first: string, second = ""): Lesson {
  const lesson = read(first, second)
  if ("problems" in lesson) throw new Error(JSON.stringify(lesson.problems))
  return lesson
}

const lesson = lessonOf(
  `::diagram{facts="ips, labels" camera="node-{{ 1 + 1 }}"}\n::callout{card="node-1" text="{{ 2 + 1 }} Pods"}`,
  `::diagram{show="nodes services"}`,
)
const values = { 0: { "1 + 1": "2", "2 + 1": "3" } }

test("directions add no steps, so saved progress still fits", () => {
  expect(stepIds(lesson)).toEqual(stepIds(lessonOf("")))
})

test("a step's direction adds to the lesson's, with its values filled in", () => {
  expect(lesson.steps.flatMap((step) => expressionsOf(step, lesson))).toEqual(["1 + 1", "2 + 1"])
  expect(directionAt(lesson, { open: 2, past: {}, guesses: {}, values })).toEqual({
    show: ["nodes"],
    wording: "plain",
    facts: ["ips", "labels"],
    camera: ["node-2"],
    callouts: [{ card: "node-1", text: "3 Pods" }],
  })
})

test("the camera and callouts end with their part, and the other fields last", () => {
  expect(directionAt(lesson, { open: 3, past: { 1: "skipped" }, guesses: {}, values })).toEqual({
    show: ["nodes", "services"],
    wording: "plain",
    facts: ["ips", "labels"],
    callouts: [],
  })
})

test.each([
  [`::diagram{show="node"}`, "show", /^node is not one of nodes, /],
  [`::diagram{zoom="2"}`, "zoom", /^is unknown; diagram takes show, /],
  [`::callout{card="node-1"}`, "text", /^is missing$/],
])("reports the mistake in %s", (directive, field, message) => {
  expect(read(directive)).toMatchObject({ problems: [{ line: 8, field, message: expect.stringMatching(message) }] })
})

test("an explanation adds to its task's picture, and takes nothing away", () => {
  const ofTask = { show: ["nodes", "services"], facts: ["ips"], camera: ["node-1"] } as const
  expect(directionOfOutcome(ofTask, { show: ["nodes", "agents"], facts: [] }, [])).toEqual({
    ...ofTask,
    show: ["nodes", "services", "agents"],
  })
})

test("an explanation that counts requests gets the history, unless the author hides it", () => {
  const counts = ["traffic('users').failed"]
  expect(directionOfOutcome({}, {}, counts).history).toBe("auto")
  expect(directionOfOutcome({}, { history: "hidden" }, counts).history).toBe("hidden")
})
