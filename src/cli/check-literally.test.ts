import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test, vi } from "vitest"
import { checkLesson, type CheckOptions } from "./check-lesson.ts"

const code = (line: string) => `~~~console\n${line}\n~~~\n`
const task = (text: string) => `::mark{#start}\n:::check{goal="labelled"}\n${text}:::\n`
const requirement = (text: string) => task(text).replace("check{", 'requirement{title="Label" ')
const create = code("kubectl create configmap a")
const label = code("kubectl label configmap a done=yes")
const link = "You can [rewind](#start).\n"

const lesson = (body: string, feedback = "Not yet.") => `---
id: demo
title: Demo
minutes: 1
cluster: {profile: 1, nodes: 1}
scenario: scenario.yaml
goal:
  id: labelled
  expect: "get('ConfigMap', 'a').metadata.labels.done == 'yes'"
  unless: [{when: "true", say: ${feedback}}]
---
${body}`

const scenario = (timeline: string) =>
  `{apiVersion: orrery.dev/v1alpha1, kind: Scenario, metadata: {name: demo}, spec: {timeline: [${timeline}]}}`
const setup = scenario(`{name: a, when: "since('start') > duration('2s')", do: {kubectl: create configmap a}}`)

function check(files: Record<string, string>, options: Partial<CheckOptions> = { only: ["literal"] }) {
  const folder = mkdtempSync(join(tmpdir(), "orrery-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries({ "solve.txt": "follow", "scenario.yaml": scenario(""), ...files }))
    writeFileSync(join(folder, name), text)
  vi.spyOn(console, "log").mockReturnValue()
  const errors = vi.spyOn(console, "error").mockReturnValue()
  onTestFinished(() => void vi.restoreAllMocks())
  return { exit: checkLesson(folder, { seeds: 1, ...options }), warnings: errors.mock.calls.join("\n") }
}

const clean = { exit: 0, warnings: "" }

test("a needed command outside the tasks is a warning at the task, and keeps the exit code @slow", () => {
  expect(check({ "lesson.md": lesson(create + task(label)) }, {})).toEqual({
    exit: 0,
    warnings: expect.stringContaining("lesson.md:16: warning: a learner who skips the code outside tasks is stuck"),
  })
})

test("every command is run, even if the solution does not follow the text @medium", () => {
  const solution = "$ kubectl create configmap a\n$ kubectl label configmap a done=yes"
  expect(check({ "lesson.md": lesson(task("Do it.\n") + code("kubectl get podz")), "solve.txt": solution })).toEqual({
    exit: 1,
    warnings: expect.stringContaining("unexpected result from kubectl get podz"),
  })
})

test("a rewind lands after the task's set-up, from a link and in an attempt", () => {
  const files = {
    "lesson.md": lesson(task(link + label)),
    "scenario.yaml": setup,
    "solve-2.txt": "rewind start\nfollow",
  }
  expect(check(files, { only: ["literal", "solve-2.txt"] })).toEqual(clean)
})

test("a link to before what the task needs is reported @slow", () => {
  const body = `::mark{#early}\n${create}${task(`[Rewind](#early)\n${label}`)}`
  expect(check({ "lesson.md": lesson(body) }).warnings).toContain("a learner who rewinds to #early is stuck")
})

test.each([
  ["a button", task(label), "Gone.", "", 0],
  ["nothing", requirement(label), "Gone.", "", 1],
  ["a link", requirement(link + label), "Gone.", "", 0],
  ["a restart", requirement(label), "Gone. Restart this step.", "", 0],
  ["a repair", requirement(label), "Gone. Create it.", "repair\n$ kubectl create configmap a", 0],
])("a destructive mistake, when the lesson offers %s @medium", (_, text, feedback, repair, exit) => {
  const result = check({
    "lesson.md": lesson(text, feedback),
    "scenario.yaml": setup,
    "wrong-delete.txt": `run 5s\n$ kubectl delete configmap a\nexpect-message Gone\n${repair}`,
  })
  expect(result).toEqual(exit === 0 ? clean : { exit, warnings: expect.stringContaining("after wrong-delete.txt") })
})

test("after a mistake, the coach's correction is used @medium", () => {
  const mistake = "$ kubectl create configmap a\n$ kubectl label configmap a done=no\nexpect-message Not yet"
  expect(check({ "lesson.md": lesson(requirement(create + label)), "wrong-value.txt": mistake })).toEqual(clean)
})
