import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { boot } from "../../cluster/headless-cluster.ts"
import { defaultTopology } from "../../cluster/topology.ts"
import { runnerStateIn } from "../../scenarios/run-state.ts"
import { observe } from "./observe.ts"

const cluster = boot({ ...defaultTopology, nodes: 1 })
const timeline = [
  { name: "fails", at: "0s", do: { kubectl: "get pod none" } },
  { name: "waits", at: "0s", do: { kubectl: "get pods --watch" } },
]
cluster.sendToRunner({ type: "play/start", script: { lesson: "demo", timeline } })
cluster.command(`kubectl create namespace shop
  kubectl create deployment web --image=nginx:1.27 --replicas=2
  kubectl create deployment broken --image=nginx:typo
  kubectl -n shop create quota q --hard=pods=5
  kubectl -n shop create cronjob daily --image=busybox:1.37 --schedule=@daily -- true
  kubectl -n shop create job once --from=cronjob/daily`)
cluster.run(seconds(20))

const observations = observe(cluster.reader, runnerStateIn(cluster.kernel)!.runState!, [
  { kind: "Deployment", name: "web", namespace: "default" },
  { kind: "Deployment", name: "broken", namespace: "default" },
  { kind: "Deployment", name: "absent", namespace: "default" },
  { kind: "ResourceQuota", name: "q", namespace: "shop" },
  { kind: "CronJob", name: "daily", namespace: "shop" },
])

test("each quantity's expression gives the value that was observed", () => {
  expect(observations.length).toBeGreaterThan(30)
  for (const [{ expression }, value] of observations) {
    const result = cluster.evaluate(
      `(${expression}) == ${expression.match(/^(exists|hasCondition)|\.(rolledOut|running)$/) ? value === 1 : value}`,
    )
    expect(result, expression).toMatchObject({ value: true })
  }
})

test.each([
  ["command('fails').exitCode", 1],
  ["command('waits').running", 1],
  ["exists('Deployment', 'absent')", undefined],
  ["workload('Deployment', 'web').rolledOut", 1],
  ["hasCondition(get('Deployment', 'broken'), 'Available')", 0],
  ["get('Deployment', 'web').status.readyReplicas", 2],
  ["get('Deployment', 'web').status.observedGeneration", undefined],
  ["amount(get('ResourceQuota', 'q', 'shop').status.hard['pods'])", 5],
  ["pods().filter(p, p.phase == 'Pending').size()", 1],
  ["objects('ReplicaSet').size()", 2],
  ["objects('Job', '', 'shop').filter(j, hasCondition(j, 'Complete')).size()", 1],
  ["objects('Job').filter(j, hasCondition(j, 'Complete')).size()", undefined],
])("%s is observed as %s", (expression, value) => {
  expect(observations.find(([quantity]) => quantity.expression === expression)?.[1]).toBe(value)
})

test("the events that every Pod has are not counted", () => {
  const reasons = observations.flatMap(([quantity]) => (quantity.type === "events" ? quantity.reason : []))
  expect(["Scheduled", "Pulled", "Failed"].filter((reason) => reasons.includes(reason))).toEqual(["Failed"])
})
