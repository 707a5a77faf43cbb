import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { act } from "../../../dev/testing/monitoring.ts"
import { openScenario } from "../../../dev/testing/open-scenario.ts"
import { stagedIncident } from "../../../dev/testing/scenario-fixtures.ts"
import { readScenarioFile } from "../../cluster/scenario-file.ts"

const opened = openScenario(stagedIncident)
const scale = (replicas: number): string => `kubectl scale deployment/web --replicas=${replicas}`

test("goals and hints count from the end of the past", () => {
  const { startedAt = 0, openedAt = 0, goals = [], hints } = opened.scenarioRun ?? {}
  expect(Math.floor((openedAt - startedAt) / seconds(1))).toBe(20)
  expect(goals.map((goal) => goal.openedAt)).toEqual([openedAt, openedAt])
  expect(hints).toEqual([])
})

test("a mitigation reveals the feedback on the fix, and keeps its points when the learner gives up @medium", () => {
  const cluster = opened.fork()
  expect(cluster.scenarioRun?.goals[1]?.why).toBe("")
  act(cluster, scale(1), 20)
  expect(cluster.scenarioRun?.goals[1]?.why).toBe("The shop needs three replicas.")
  cluster.sendToRunner({ type: "play/end" })
  cluster.run(seconds(1))
  expect(cluster.scenarioRun).toMatchObject({ status: "ended", points: 4 })
  expect(cluster.scenarioRun?.timeToMitigate).toBeLessThan(seconds(20))
  expect(cluster.scenarioRun?.timeToFix).toBeUndefined()
})

test("a fix also passes a mitigation whose deadline is over @medium", () => {
  const cluster = opened.fork()
  cluster.run(seconds(61))
  expect(cluster.scenarioRun?.goals[0]?.state).toBe("failed")
  expect(cluster.scenarioRun?.goals[1]?.why).toBe("The shop needs three replicas.")
  act(cluster, scale(3), 20)
  expect(cluster.scenarioRun).toMatchObject({ status: "passed", points: 10 })
  expect(cluster.scenarioRun?.timeToMitigate).toBeGreaterThan(seconds(61))
})

test("turning the site off for two minutes after a mitigation costs 3 of 4 points @slow", () => {
  const cluster = opened.fork()
  act(cluster, scale(1), 25)
  act(cluster, scale(0), 120)
  expect(cluster.scenarioRun?.ownOutages?.isOngoing).toBe(true)
  act(cluster, scale(3), 20)
  expect(cluster.scenarioRun).toMatchObject({ status: "passed", points: 7 })
  expect(cluster.scenarioRun?.ownOutages?.lostRequests).toBeCloseTo(360, -2)
})

test.each([
  [{ past: "16m" }, "spec.past", "at most 15m"],
  [{ traffic: [] }, "spec.outageCost", "requires traffic"],
  [{ alerts: [{ name: "Down", expr: "up == 0" }] }, "spec.alerts", "addons: [monitoring]"],
  [{ alerts: [{ name: "Down", expr: "rate(up)" }] }, "spec.alerts[0].expr", "range vector"],
  [{ alerts: [{ name: "Down", expr: "up", summary: "{{ $value | nice }}" }] }, "spec.alerts[0].summary", "nice"],
])("%j is refused", (fields, path, message) => {
  const spec = { ...stagedIncident, ...fields }
  const file = { apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "down" }, spec }
  expect(readScenarioFile(JSON.stringify(file), () => undefined)).toMatchObject({
    problems: [{ path, message: expect.stringContaining(message) }],
  })
})
