import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { ScenarioInput } from "../scenarios/inputs.ts"
import { World } from "../../core/sim/world.ts"
import { openCluster } from "./cluster.ts"
import { epochMicros } from "./epoch.ts"
import { scenarioRunnerOf } from "./hosts.ts"
import { defaultTopology } from "./topology.ts"

const dns = { selector: "k8s-app=kube-dns", namespace: "kube-system" }
const start: ScenarioInput = {
  type: "play/start",
  script: {
    timeline: [
      { name: "write", at: "0s", every: "2s", do: { run: { node: "node-2", line: "echo x >> /tmp/a" } } },
      { name: "routes", at: "1s", fault: { kind: "RouteLoss", target: { names: ["node-3"] }, duration: "3s" } },
      { name: "disk", at: "1s", fault: { kind: "SlowDisk", duration: "3s" } },
      { name: "cut", at: "1s", fault: { kind: "PodPartition", target: dns } },
    ],
    goals: [
      { name: "seen", expect: "!reaches('laptop', 'kubernetes:443') && file('node/node-2', '/tmp/a').text.size() > 4" },
    ],
  },
}

test("commands, reads and probes on nodes give the same history in shards and when resumed from a checkpoint @slow", () => {
  const [whole, sharded] = [1, 3].map((shards) => {
    const { setup, split } = openCluster(defaultTopology, { epochMicros, shards, strict: true })
    const world = new World(setup, split ? { split } : {})
    world.run(seconds(30))
    world.input(scenarioRunnerOf(defaultTopology), start)
    world.run(seconds(32))
    const resumed = new World(setup, { ...(split && { split }), from: world.checkpoint() })
    for (const each of [world, resumed]) each.run(seconds(40))
    expect(world.kernels[0]?.inspect("director")[0]).toMatchObject({ runState: { phase: "passed" } })
    expect(resumed.hash()).toBe(world.hash())
    return world.hash()
  })
  expect(sharded).toBe(whole)
})
