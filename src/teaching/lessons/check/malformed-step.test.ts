// @slow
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

test("a lesson goes on after a malformed step, but fails its check", () => {
  const lesson = readLesson(files)
  assert(!("problems" in lesson), JSON.stringify(lesson))
  const status = inStartingCluster(lesson, (cluster) => {
    cluster.run(seconds(5))
    return cluster.scenarioRun?.status
  })
  expect(status).toBe("playing")
  expect([...runAttempts(lesson, attemptsIn(files).attempts, [1])].join()).toContain("step typo is malformed")
})
