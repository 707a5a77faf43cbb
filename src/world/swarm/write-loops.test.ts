import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { command, setupTime } from "./plan-step.ts"
import { SwarmCluster } from "./swarm-cluster.ts"
import { writeLoopProblems } from "./write-loops.ts"

test("endless writes are reported, but not back-offs or Lease renewals @slow", () => {
  const cluster = new SwarmCluster({ ...defaultTopology, nodes: 1 })
  cluster.runUntil(setupTime)
  const setup = `set -e
    kubectl run crashing --image=busybox -- false
    kubectl create configmap counter
    for name in pinned replaced; do kubectl create deployment $name --image=nginx:nope; done
    kubectl patch deployment pinned -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}},"template":{"spec":{"nodeName":"node-1"}}}}'`
  expect(cluster.execute(command(setup)).succeeded).toBe(true)
  cluster.run(seconds(5))
  cluster.start(
    command(
      "sleep 115; while sleep 7; do kubectl label configmap counter n=$((++n)) --overwrite; kubectl delete pods -l app --force; done",
    ),
  )
  const subjects = writeLoopProblems(cluster).map((problem) => problem.split(" ")[0])
  expect(subjects).toContain("configmaps/default/counter")
  expect(subjects).toContainEqual(expect.stringMatching(/^pods\/default\/replaced-\w+-\*$/))
  expect(subjects).toContainEqual(expect.stringMatching(/^pods\/default\/pinned-\w+-\*$/))
  expect(subjects.filter((subject) => !/counter|replaced|pinned/.test(subject ?? ""))).toEqual([])
})
