import { assert, expect, test } from "vitest"
import type { Lesson } from "./contract.ts"
import { readLesson } from "./read/lesson.ts"
import { stepIds } from "./step-ids.ts"
import { scriptId, setupId, versionFor, wasBegunOn } from "./versions.ts"

const mark = "::mark{#before}\n"
const task = ':::check{goal="made"}\nCreate it.\n:::\n'
const text = `---
id: a
title: A
minutes: 1
cluster: {profile: 2}
goal: {id: made, expect: "exists('Pod', 'a')"}
---
:::predict{#q answer="a"}
- a: Yes
- b: No
:::
::explain{for="q"}
${mark}${task}`

function edited(from: string, to: string, files = {}): Lesson {
  const lesson = readLesson({ "lesson.md": text.replace(from, to), ...files })
  assert("steps" in lesson, JSON.stringify(lesson))
  return lesson
}

const released = edited("", "")
const progressIn = (lesson: Lesson) => ({ steps: stepIds(lesson), script: scriptId(lesson), setup: setupId(lesson) })
const progress = progressIn(released)
const { setup: _, ...oldProgress } = progress

test.each([
  ["other words", edited("Create it.", "Create the Pod.")],
  ["another title", edited("title: A", "title: B")],
  ["a stricter goal", edited("exists('Pod', 'a')", "get('Pod', 'a').status.phase == 'Running'")],
  ["one more step", edited(mark, `${mark}::run{#more until="true"}\n`)],
])("a learner continues on a revision with %s", (_, latest) => {
  for (const begun of [progress, oldProgress]) expect(versionFor(begun, latest, [released])).toBe(latest)
})

test.each([
  ["another profile", edited("profile: 2", "profile: 3")],
  ["another topology", edited("profile: 2", "profile: 2, nodes: 5")],
  ["other first objects", edited("", "", { "start/a.yaml": "{apiVersion: v1, kind: Namespace, metadata: {name: a}}" })],
  ["a step less", edited(mark, "")],
  ["steps in another order", edited(mark + task, task + mark)],
  ["other letters", edited('answer="a"', 'answer="b"')],
])("a learner finishes on the released text if the revision has %s", (_, latest) => {
  for (const begun of [progress, oldProgress]) expect(versionFor(begun, latest, [released])).toBe(released)
})

test("progress finds its own release among several, and needs none if it was made on the latest text", () => {
  const [second, latest] = [edited("profile: 2", "profile: 3"), edited("profile: 2", "profile: 3, nodes: 5")]
  expect(versionFor(progressIn(second), latest, [released, second])).toBe(second)
  expect(versionFor(oldProgress, latest, [released, second])).toBe(released)
  expect([progressIn(latest), progress, oldProgress].map((begun) => wasBegunOn(latest, begun))).toEqual([
    true,
    false,
    false,
  ])
})
