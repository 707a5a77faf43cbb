import { expect, it } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import { laptopOf } from "../../world/cluster/hosts.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { actorId } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { LocalShard } from "./shard.ts"

it("reports a host when only its volumes have changed, and no host while nothing changes", () => {
  const topology = { ...defaultTopology, nodes: 1 }
  const world = new World(openCluster(topology, { epochMicros, shards: 1 }).setup)
  const shard = new LocalShard(world.kernels[0] as Kernel)
  world.run(seconds(60))
  shard.takeUpdates([])
  world.run(seconds(90))
  expect(shard.takeUpdates([]).hosts).toEqual([])

  const claim = {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name: "data", annotations: { "volume.kubernetes.io/selected-node": "node-1" } },
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
  }
  const line = { type: "terminal/line", run: "a", line: "kubectl apply -f -", stdin: JSON.stringify(claim) } as const
  world.input(actorId(laptopOf(topology), 1), line)
  world.run(seconds(120))
  expect(shard.takeUpdates([]).hosts).toMatchObject([{ name: "cloud", volumes: [{ size: "1Gi" }] }])
})
