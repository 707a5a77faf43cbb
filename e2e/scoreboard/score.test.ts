import { expect, test } from "vitest"
import { assumedNames, casesOf } from "./cases.ts"
import { courseTasks, solutionOf } from "./course.ts"
import { score } from "./score.ts"

const tasks = courseTasks()
const cases = tasks.flatMap((task) => casesOf(task.id, solutionOf(task), assumedNames(solutionOf(task))))

test("every case of the course has an id of its own @slow", () => {
  expect(new Set(cases.map(({ id }) => id)).size).toBe(cases.length)
})

test.each(["editor", "command", "script"])("plays a wrong port by the route %s @slow", async (route) => {
  const id = `32-services/expose/1/0.spec.ports.0.targetPort:other@${route}`
  const results = []
  for await (const result of score(
    tasks,
    cases.filter((each) => each.id === id),
  ))
    results.push(result)
  expect(results).toMatchObject([{ id, outcome: "named" }])
})
