import { assert, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { readLesson } from "../read/lesson.ts"
import { attemptsIn, inStartingCluster, runAttempts } from "./attempts.ts"

const files = {
  "lesson.md": `---
id: typo
title: Typo
minutes: 1
cluster: {profile: 4, zones: 1, nodes: 1}
scenario: scenario.yaml
goals: [{id: made, expect: "exists('Namespace', 'a')"}]
---
::mark{id="start"}
:::check{goal="made"}
Create the namespace.
:::
`,
  "scenario.yaml": `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: typo}
spec:
  timeline: [{name: typo, at: 0s, do: {kubectl: scael}}]
`,
}

test("a lesson goes on after a malformed step, but fails its check @slow", () => {
  const lesson = readLesson(files)
  assert(!("problems" in lesson), JSON.stringify(lesson))
  const status = inStartingCluster(lesson, (cluster) => {
    cluster.run(seconds(5))
    return cluster.scenarioRun?.status
  })
  expect(status).toBe("playing")
  expect([...runAttempts(lesson, attemptsIn(files).attempts, [1])].join()).toContain("step typo is malformed")
})

test.each([
  ["before", "run 60s\nrewind start"],
  ["after", "rewind start\nrun 60s"],
])("a check finds a malformed step that runs only %s a rewind @medium", (_, detour) => {
  const lesson = readLesson({ ...files, "scenario.yaml": files["scenario.yaml"].replace("at: 0s", "at: 50s") })
  assert(!("problems" in lesson), JSON.stringify(lesson))
  const errorAfter = (actions: string) => {
    const { attempts } = attemptsIn({ "solve.txt": `${actions}\n$ kubectl create namespace a` })
    const solutions = attempts.filter(({ file }) => file === "solve.txt")
    return [...runAttempts(lesson, solutions, [1])].join()
  }
  expect(errorAfter("rewind start")).toBe("")
  expect(errorAfter(detour)).toContain("step typo is malformed")
})
