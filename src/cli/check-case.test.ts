import { assert, expect, test } from "vitest"
import {
  closingCase,
  begin,
  submittedCaseAnswer,
  withCaseAnswer,
  withSubmittedCaseAnswer,
} from "../teaching/lessons/lesson-state.ts"
import { readLesson } from "../teaching/lessons/read/lesson.ts"
import { lessonReferences } from "../teaching/lessons/read/references.ts"
import { stepIds } from "../teaching/lessons/step-ids.ts"
import { checkCase } from "./check-case.ts"

const filesWith = ({ prints = "motd", goal = "true", question = "Which one?", experiment = "" } = {}) => ({
  "lesson.md": `---
{id: a, title: A, minutes: 1}
---
::run{#go until="true"}
:::case{#first file="case.yaml" answer="a" prints="${prints}"}
${question}

~~~console
kubectl get configmaps -o name
~~~

- a: This
- b: That
:::`,
  "case.yaml": `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: first}
spec:
  timeline: [{name: create, at: 0s, do: {kubectl: create configmap motd}}]
  goals: [{name: proof, expect: "${goal}"}]
  experiment: {duration: 5s, ${experiment}}`,
})

function lessonWith(options = {}) {
  const lesson = readLesson(filesWith(options))
  assert("steps" in lesson, JSON.stringify(lesson))
  return lesson
}

test("a case adds no step, and its file is published", () => {
  expect(stepIds(lessonWith())).toEqual(["run:go"])
  expect(lessonReferences(filesWith())).toContain("case.yaml")
})

test("a case is asked until it is answered or skipped", () => {
  const lesson = lessonWith()
  const [walk] = begin(lesson)
  expect(closingCase(lesson, walk)?.commands).toEqual(["kubectl get configmaps -o name"])
  const submitted = withSubmittedCaseAnswer(walk, "b")
  expect([closingCase(lesson, submitted), submittedCaseAnswer(submitted)]).toEqual([closingCase(lesson, walk), "b"])
  expect(closingCase(lesson, withCaseAnswer(walk, ""))).toBeUndefined()
})

test.each([
  [{}, []],
  [{ prints: "banner" }, ['no command prints "banner"']],
  [{ goal: "exists('ConfigMap', 'banner')" }, ["its goal is not met: proof"]],
])("the check of a case with %j finds %j @medium", (options, errors) => {
  expect(checkCase(lessonWith(options).cases![0]!)).toEqual(errors)
})

test.each([
  [{ question: "Why {{ pods().size() }}?" }, "cannot have {{ values }}"],
  [{ experiment: "settings: {count: {value: 1, max: 2}}" }, "has no settings"],
])("a case with %j is refused", (options, message) => {
  expect(readLesson(filesWith(options))).toMatchObject({ problems: [{ message: expect.stringContaining(message) }] })
})
