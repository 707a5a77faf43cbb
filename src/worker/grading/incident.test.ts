// @long
import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { act } from "../../dev/testing/monitoring.ts"
import { stagedIncident } from "../../dev/testing/scenario-fixtures.ts"
import { BatchRunner } from "../../world/cluster/batch-runner.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { writeScenario } from "../../world/cluster/scenario-export.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { scenarioOf, takeExam } from "../fixtures/exam.ts"
import { grade } from "./grade.ts"

const scenario = scenarioOf(
  JSON.stringify({
    apiVersion: "orrery.dev/v1alpha1",
    kind: "Scenario",
    metadata: { name: "down" },
    spec: stagedIncident,
  }),
)
const scale = (replicas: number): string => `kubectl scale deployment/web --replicas=${replicas}`

const graded = (work: (cluster: HeadlessCluster) => void): ReturnType<typeof grade> =>
  grade(scenario, { file: "a.json", text: JSON.stringify(takeExam(scenario, "Student A", work)) })

test("a replay keeps a mitigation's points after giving up, less the cost of an own outage", async () => {
  const result = await graded((cluster) => {
    cluster.run(seconds(50))
    act(cluster, scale(1), 30)
    act(cluster, scale(0), 60)
    cluster.sendToRunner({ type: "play/end" })
    cluster.run(seconds(1))
    expect(cluster.scenarioRun?.points).toBe(3)
  })
  expect(result).toMatchObject({ status: "ok", points: 3, outageCost: 1, secondsToMitigate: expect.any(Number) })
})

test("a command in the past earns nothing", async () => {
  const result = await graded((cluster) => {
    cluster.run(seconds(5))
    act(cluster, `sleep 45; ${scale(3)}`, 30)
    expect(cluster.scenarioRun?.points).toBe(10)
  })
  expect(result).toMatchObject({ points: 0, forbidden: [{ description: "acted before the scenario opened" }] })
})

test("commands wait for an opening that the instructor has since moved", async () => {
  const result = takeExam(scenario, "Student A", (cluster) => {
    cluster.run(seconds(50))
    act(cluster, scale(3), 30)
  })
  const edited = { ...scenario, script: { ...scenario.script, past: "90s" } }
  expect(await grade(edited, { file: "a.json", text: JSON.stringify(result) })).toMatchObject({
    status: "ok",
    points: 10,
  })
})

test("an exported run keeps the cost of its outage", () => {
  const cluster = boot(scenario.topology)
  cluster.sendToRunner({ type: "play/start", script: scenario.script, seed: 1 })
  cluster.run(seconds(50))
  act(cluster, scale(1), 30)
  act(cluster, scale(0), 60)
  act(cluster, scale(3), 20)
  const { text } = writeScenario(savedAt(cluster.recording, cluster.now), cluster.scenarioRun?.startedAt)
  const { topology, script, seed } = scenarioOf(text)
  expect([cluster.scenarioRun?.points, new BatchRunner(topology).run(script, seed).scenarioRun.points]).toEqual([9, 9])
})
