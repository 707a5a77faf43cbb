import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test, vi } from "vitest"
import { readLesson } from "../teaching/lessons/read/lesson.ts"
import { checkLesson } from "./check-lesson.ts"
import { filesIn } from "./lesson-folders.ts"

const text = `---
id: demo
title: Demo
minutes: 1
needs: [podz]
focus: [node-9]
cluster: {nodes: 1}
goal: {id: made, expect: "exists('ConfigMap', 'a')"}
---
![A dot](dot.svg) [term](glossary:nope)

| Kind | Count |
|---|---|
| Node | {{ nodes().size() }} |

:::predict{#guess answer="b" view="application"}
Which?
- a: This
  > Not this.
- b: That
:::
::run{until="true"}
::explain{for="guess"}
:::check{goal="made"}
~~~console host=node-1 fails
cat /missing
~~~
~~~console
kubectl create configmap a
~~~
:::
::debrief
`

function folderWith(lesson: string) {
  const folder = mkdtempSync(join(tmpdir(), "orrery-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, content] of Object.entries({ "lesson.md": lesson, "solve.txt": "follow", "dot.svg": "<svg/>" }))
    writeFileSync(join(folder, name), content)
  return folder
}

function check(lesson: string) {
  const lines: string[] = []
  for (const stream of ["log", "error"] as const)
    vi.spyOn(console, stream).mockImplementation((line) => void lines.push(line))
  onTestFinished(() => void vi.restoreAllMocks())
  return { exit: checkLesson(folderWith(lesson), { seeds: 1, only: ["solve.txt"] }), output: lines.join("\n") }
}

test("a lesson has images, tables, views and feedback per choice", () => {
  const lesson = readLesson(filesIn(folderWith(text)))
  expect(lesson).toHaveProperty("steps.0.blocks.0.words.0.source", `data:image/svg+xml;base64,${btoa("<svg/>")}`)
  expect(lesson).toHaveProperty("steps.1.blocks.0.rows.1", [["Node"], [{ value: "nodes().size()" }]])
  expect(lesson).toHaveProperty("steps.2.view", "application")
  expect(lesson).toHaveProperty("steps.2.choices.0.feedback.0.words", ["Not this."])
})

test("unknown names are warnings with a line @medium", () => {
  const { exit, output } = check(text)
  expect(exit).toBe(0)
  expect(output).toContain("lesson.md:5: warning: needs names podz")
  expect(output).toContain('lesson.md:6: warning: focus or spotlight names "node-9"')
  expect(output).toContain("lesson.md:10: warning: the glossary has no term nope")
})

test.each([
  [" fails", "", 1, "cat /missing: exit 1"],
  ["cat /missing", "true", 1, "succeeds, but is marked `fails`"],
  ["title: Demo", "title: {{ x }}", 2, "lesson.md:3: the front matter is not valid YAML: put quotes"],
  ["(dot.svg)", "(https://example.com/dot.svg)", 2, "must be a file in the lesson's folder"],
])("the check fails when %s becomes %s @medium", (right, wrong, exit, message) => {
  expect(check(text.replace(right, wrong))).toEqual({ exit, output: expect.stringContaining(message) })
})

test("a Killercoda lab is checked with the commands in its text @slow", () => {
  const log = vi.spyOn(console, "log").mockImplementation(() => undefined)
  onTestFinished(() => void vi.restoreAllMocks())
  expect(checkLesson(join(import.meta.dirname, "../../e2e/inputs/authoring/killercoda"), { seeds: 1 })).toBe(0)
  expect(log).toHaveBeenLastCalledWith(expect.stringContaining("verify.sh fails at first, and passes after"))
})
