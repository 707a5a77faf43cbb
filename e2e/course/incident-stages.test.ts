// What the ways of handling one stuck release earn.
import { assert, beforeAll, expect, test } from "vitest"
import { openIncident } from "../../src/cli/incident/audit.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { minutes, seconds } from "../../src/core/base/time.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import { argumentsFor } from "../../src/teaching/practice/incidents/incident.ts"
import { generateIncident } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"
import { scriptOf, type Commands } from "../../src/teaching/practice/incidents/scripts.ts"
import { repairOf, repairOfSome } from "../../src/teaching/practice/incidents/solution.ts"
import type { HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"

const catalogue = loadCatalogue()
const cause = catalogue.causes.find(({ id }) => id === "memory-limit-too-low")
const { incident, history, files } = generateIncident(
  catalogue,
  planIncident(catalogue, { edition, level: 2, seed: 3 }, cause),
)
const workload = argumentsFor(incident.target)
const rollback = `kubectl rollout undo ${workload}`

let opened: HeadlessCluster
beforeAll(() => {
  const cluster = openIncident(files)
  if (typeof cluster === "string") assert.fail(cluster)
  opened = cluster
})

function after(commands: Commands, time = minutes(1)) {
  const cluster = opened.fork()
  cluster.start(scriptOf(commands))
  cluster.runUntil(() => cluster.hasEnded, time, seconds(2))
  return cluster.scenarioRun!
}

test("the rollout history names the release and the version before it @slow", () => {
  const { output } = opened.fork().command(`kubectl rollout history ${workload}`)
  expect(output.match(/Release /g)?.length).toBeGreaterThanOrEqual(2)
})

test("a rollback earns the first stage, and the release still has to go out @slow", () => {
  expect(after([rollback])).toMatchObject({
    points: 4,
    goals: [{ state: "passed" }, { state: "open", why: expect.stringContaining("still has to go out") }],
  })
})

test("from level 2, a fix that is not in Git earns only the first stage @slow", () => {
  expect(after(repairOfSome(incident, history, incident.causes, "apply"))).toMatchObject({
    points: 4,
    goals: [{ state: "passed" }, { state: "open", why: expect.stringContaining("differs from Git") }],
  })
})

test("a rollback and a commit earn every point @slow", () => {
  const run = after([rollback, "sleep 30", ...repairOf(incident, history)], minutes(3))
  expect(run).toMatchObject({ status: "passed", points: 10 })
})

test("turning the site off for two minutes to get the release out costs points @slow", () => {
  const run = after([`kubectl scale ${workload} --replicas=0`, "sleep 120", ...repairOf(incident, history)], minutes(5))
  expect(run).toMatchObject({ status: "passed", points: 7 })
})
