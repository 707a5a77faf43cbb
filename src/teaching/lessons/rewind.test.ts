import { assert, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { inStartingCluster } from "./check/attempts.ts"
import { readLesson } from "./read/lesson.ts"
import { landingAt, restartMark, retryMark } from "./rewind.ts"

const scenario = `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: demo}
spec:
  timeline:
  - {name: first, when: "since('before') > duration('1s')", do: {kubectl: create configmap a}}
  - {name: second, after: first, do: {kubectl: create configmap b}}
  - {name: late, when: "since('before') > duration('1m')", do: {kubectl: create configmap c}}
  - {name: crash, title: The crash, when: "since('second') > duration('4s')", fault: {kind: NodeCrash, target: {count: 1}}}
`

test.each([
  ["after the set-up of a task, and before its fault", "", 2],
  ["at the start of a run", '::run{until="true"}\n::mark{#later}\n', 0],
])("a rewind lands %s", (_, between, delay) => {
  const text = `---
id: demo
title: Demo
minutes: 1
cluster: {nodes: 1}
scenario: scenario.yaml
goal: {id: safe, since: crash, within: 1m, expect: "false"}
---
::mark{#before}
${between}:::check{goal="safe"}
Prepare.
:::
`
  const lesson = readLesson({ "lesson.md": text, "scenario.yaml": scenario })
  assert("steps" in lesson, JSON.stringify(lesson))
  const run = inStartingCluster(lesson, (cluster) => {
    cluster.sendToRunner({ type: "play/mark", name: "before" })
    return cluster.scenarioRun
  })
  assert(typeof run === "object")
  const from = run.marks[0]?.at ?? 0
  const task = lesson.steps.length - 1
  expect(landingAt(lesson, run, "before")).toEqual({ from, to: from + seconds(delay) })
  expect([restartMark(lesson, run, task), retryMark(lesson, run, task)]).toEqual(["before", "before"])
  expect(run.goals[0]?.openingStep).toEqual({ mark: "before", title: "The crash", dueAt: from + seconds(5) })
})
