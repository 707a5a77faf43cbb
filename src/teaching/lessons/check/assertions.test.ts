import { expect, test } from "vitest"
import { readLesson } from "../read/lesson.ts"
import { attemptsIn, runAttempts } from "./attempts.ts"

/** The ConfigMap `brief` exists only in the middle of the first task, and `late` only after it. */
function errorWith(attributes: string) {
  const files = {
    "solve.txt": "follow",
    "lesson.md": `---
{id: a, title: A, minutes: 1, goal: {id: done, expect: "exists('ConfigMap', 'done')"}}
---
::assert{${attributes}}
:::check{goal="done"}
~~~console
kubectl create configmap brief; sleep 1; kubectl delete configmap brief; kubectl create configmap done
~~~
:::
~~~console
kubectl create configmap late
~~~`,
  }
  const lesson = readLesson(files)
  if ("problems" in lesson) return lesson.problems[0]!.message
  return [...runAttempts(lesson, attemptsIn(files).attempts.slice(1), [1])].join()
}

test.each([
  [`that="!exists('ConfigMap', 'brief')"`, /^$/],
  [`that="exists('ConfigMap', 'done')"`, /^lesson.md:4: .* is false/],
  [`always="!exists('ConfigMap', 'brief')"`, /is false/],
  [`always="!exists('ConfigMap', 'late')"`, /^$/],
  [`that="!reaches('laptop', 'http://node-1:30080')"`, /^$/],
  [`that="reaches('laptop', 'http://node-1:30080')"`, /is false/],
  [`that="pod('web').ready"`, /has no value/],
  [`that="pods().size()"`, /must be true or false/],
  [`tht="true"`, /assert takes that, always/],
])("an assertion with %s gives %s", (attributes, error) => {
  expect(errorWith(attributes)).toMatch(error)
})
