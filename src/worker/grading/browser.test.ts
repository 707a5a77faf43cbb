import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { scenarioOf, takeExam } from "../fixtures/exam.ts"
import { grade } from "./grade.ts"

const exam = scenarioOf(`apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: visit}
spec:
  exam: {}
  cluster: {profile: 3}
  browser: {url: node-1}
  manifests:
  - name: site.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: site, labels: {app: site}}
      spec: {nodeName: node-1, containers: [{name: nginx, image: nginx, ports: [{containerPort: 80, hostPort: 80}]}]}
  goals: [{name: visited, within: 1m, points: 5, expect: "logs('app=site').contains('GET /answer')"}]
`)

test("a scenario opens its page, and the grader replays the student's requests @slow", async () => {
  const result = takeExam(exam, "a", (cluster) => {
    cluster.runUntil(() => cluster.browserTab.page !== undefined, seconds(60))
    expect(cluster.browserTab.page?.body).toContain("Welcome to nginx!")
    cluster.browse({ type: "browser/open", url: "http://node-1/answer" })
    cluster.run(seconds(10))
  })
  expect(await grade(exam, { file: "a.json", text: JSON.stringify(result) })).toMatchObject({ status: "ok", points: 5 })
})
