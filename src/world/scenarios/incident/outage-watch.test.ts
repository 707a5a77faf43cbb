import { assert, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { openScenario } from "../../../dev/testing/open-scenario.ts"
import { stagedIncident } from "../../../dev/testing/scenario-fixtures.ts"
import { readSnapshot } from "../../../core/sim/snapshot/read.ts"
import { writeSnapshot } from "../../../core/sim/snapshot/write.ts"
import type { WorldCheckpoint } from "../../../core/sim/world.ts"
import { validScript } from "../../../dev/testing/valid-script.ts"
import { replay } from "../../cluster/cluster.ts"
import { HeadlessCluster } from "../../cluster/headless-cluster.ts"
import { snapshotFormat } from "../../cluster/snapshot-format.ts"

const off = "kubectl scale deployment/web --replicas=0"
const on = "kubectl scale deployment/web --replicas=3"
const twoMinutesOff = `${off}; sleep 120; ${on}`
const restart = "kubectl delete pods -l app=web"
const repeated = (line: string): string => `for i in 1 2 3 4 5; do ${line}; sleep 37; done`
const hang = { kind: "ServerHang", target: { selector: "app=web" } }

const causes = {
  healthy: [],
  down: [{ at: "5s", do: { run: off } }],
  "failing in part": [{ at: "5s", do: { traffic: { name: "others", to: "svc/missing", rps: 1 } } }],
  "about to fail": [{ at: "35s", do: { run: off } }],
  "failing periodically": [{ at: "5s", every: "80s", do: { run: `${off}; sleep 40; ${on}` } }],
  "losing a Pod": [{ at: "25s", fault: { ...hang, target: { ...hang.target, count: 1 } } }],
  "broken by its author in response": [{ when: "exists('ConfigMap', 'note')", do: { run: off } }],
  "broken again after each repair": [{ when: "endpoints('web').ready == 3", every: "40s", do: { run: off } }],
} satisfies Record<string, readonly JsonObject[]>

function expectCost(cause: keyof typeof causes, line: string, cost: number): void {
  const steps = causes[cause].map((step) => ({ name: "cause", ...step }))
  const script = { ...stagedIncident, goals: [{ name: "endless", expect: "false" }] }
  const typed = openScenario(validScript({ ...script, timeline: steps }))
  typed.run(seconds(1))
  typed.start(line)
  const solution = { name: "solution", at: "1s", byLearner: true, do: { run: line } }
  for (const cluster of [typed, openScenario(validScript({ ...script, timeline: [...steps, solution] }))]) {
    cluster.run(seconds(220))
    expect(cluster.scenarioRun?.ownOutages).toMatchObject(cost === 0 ? { cost, lostRequests: 0 } : { cost })
  }
}

test.each<Parameters<typeof expectCost>>([
  ["healthy", off, 4],
  ["about to fail", restart, 0],
  ["failing periodically", repeated(restart), 0],
])("on a site that is %s, `%s` costs %i points @medium", expectCost)

test.each<Parameters<typeof expectCost>>([
  ["healthy", twoMinutesOff, 3],
  ["healthy", repeated(restart), 0],
  ["healthy", repeated("kubectl rollout restart deployment/web"), 0],
  ["down", `${on}; sleep 25; ${twoMinutesOff}`, 3],
  ["down", repeated(restart), 0],
  ["failing in part", twoMinutesOff, 3],
  ["failing in part", repeated("kubectl get pods"), 0],
  ["about to fail", repeated("kubectl get pods"), 0],
  ["failing periodically", repeated("kubectl set env deployment/web TRY=$i"), 0],
  ["losing a Pod", repeated(restart), 0],
  ["broken by its author in response", "sleep 15; kubectl create configmap note", 0],
  ["broken again after each repair", `kubectl scale deployment/web --replicas=1; sleep 50; ${on}`, 0],
])("on a site that is %s, `%s` costs %i points @long", expectCost)

test("a snapshot keeps the savepoints, so that reloading just after a command changes nothing @long", () => {
  const cluster = openScenario({ ...stagedIncident, timeline: [], goals: [{ name: "endless", expect: "false" }] })
  cluster.run(seconds(30))
  cluster.enter(off)
  const world = replay(cluster.recording, cluster.now)
  assert(!("error" in world))
  const writing = writeSnapshot(world.checkpoint(), snapshotFormat)
  let step = writing.next()
  while (!step.done) step = writing.next()
  const moment = readSnapshot(step.value, snapshotFormat) as WorldCheckpoint
  const restored = new HeadlessCluster(cluster.topology, { moment, lines: 1 })
  for (const each of [cluster, restored]) each.run(seconds(60))
  expect(restored.scenarioRun?.ownOutages).toEqual({ ...cluster.scenarioRun?.ownOutages, cost: 1 })
})
