import { assert, expect, test } from "vitest"
import { choiceWarnings, shownChoices } from "../teaching/lessons/choices.ts"
import type { Files, Lesson } from "../teaching/lessons/contract.ts"
import { readLesson, readTranslations } from "../teaching/lessons/read/lesson.ts"
import { checkCase } from "./check-case.ts"

const service = "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}"

const filesWith = ({
  attributes = 'change="edit"',
  approval = "- approve:",
  action = `apply: {name: web.yaml, text: "${service}"}`,
  goals = "[{name: proof, expect: 'true'}]",
  after = "kubectl get services -o name",
} = {}): Files => ({
  "lesson.md": `---
{id: a, title: A, minutes: 1, language: en}
---
::run{#go until="true"}
:::case{#first file="case.yaml" answer="approve" ${attributes}}
Add a Service.

~~~console
sleep 1; kubectl get services -o name
~~~

${approval}
  > It works.
- a: It gets no address from the API server
- b: It takes the address of another Service

~~~console
${after}
~~~
:::`,
  "case.yaml": `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: first}
spec:
  timeline: [{name: edit, at: 1s, mayFail: true, do: {${action}}}]
  goals: ${goals}
  experiment: {duration: 3s}`,
})

function lessonWith(options = {}): Lesson {
  const lesson = readLesson(filesWith(options))
  assert("steps" in lesson, JSON.stringify(lesson))
  return lesson
}

test("a review shows its manifest without defaults, and the output from before and after the change @medium", () => {
  let shown = ""
  expect(checkCase(lessonWith().cases![0]!, (text) => (shown = text))).toEqual([])
  expect(shown.split("\n")).toEqual([
    "services/default/web",
    "+ spec:",
    "+   ports:",
    "+   - port: 80",
    "$ sleep 1; kubectl get services -o name",
    "service/kubernetes",
    "$ kubectl get services -o name",
    "service/kubernetes",
    "service/web",
  ])
})

test("the approval is the last choice, and its length is not compared with the others", () => {
  const lesson = lessonWith()
  const { question } = lesson.cases![0]!
  expect(shownChoices(lesson, question).at(-1)?.id).toBe("approve")
  expect(choiceWarnings(question, [])).toEqual([])
})

test("a translation keeps the review", () => {
  const body = filesWith()
    ["lesson.md"]!.split("---\n")[2]!
    .replace(/ file=.*\}/, "}")
  const [german] = readTranslations({ ...filesWith(), "lesson.de.md": `---\n{title: B}\n---\n${body}` })
  expect(german?.problems).toEqual([])
  expect(german?.lesson?.cases?.[0]?.review).toEqual(lessonWith().cases![0]!.review)
})

test.each([
  [{ action: "kubectl: get pods" }, "the step edit changes no object, file or repository"],
  [{ action: "kubectl: delete pod none" }, "the step edit must run a command that succeeds"],
  [{ goals: "[]" }, "a review needs goals that prove its answer"],
  [{ after: "" }, "it shows no consequence"],
  [{ attributes: 'change="edit" shows="scene"' }, "a scene needs rows"],
  [{ attributes: 'change="edit" shows="pods/default/none"' }, "pods/default/none does not exist"],
  [{ attributes: 'change="edit" shows="requests"', after: "echo" }, "no request can be drawn"],
])("the check of a review with %j says: %s", (options, error) => {
  expect(checkCase(lessonWith(options).cases![0]!)).toContainEqual(expect.stringContaining(error))
})

test.each([
  [{ approval: "- approve: Fine" }, 'needs the choice "- approve:" without words'],
  [{ attributes: 'change="other"' }, "none is named other"],
  [{ attributes: 'change="edit" shows="diagram"' }, "must be scene, requests or a key"],
  [{ attributes: 'shows="scene"' }, "is only for a review"],
])("a review with %j is refused", (options, message) => {
  expect(readLesson(filesWith(options))).toMatchObject({ problems: [{ message: expect.stringContaining(message) }] })
})
