import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { openCluster } from "../cluster/cluster.ts"
import { epochMicros } from "../cluster/epoch.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { actorId, type Body, type HostId } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { apply, setupTime } from "./plan-step.ts"
import { Random } from "./random.ts"
import { workloads } from "./workloads/index.ts"

function historyHash(strict: boolean): string {
  const { setup } = openCluster(defaultTopology, { epochMicros, shards: 1, strict })
  const world = new World(setup)
  const terminal = actorId((setup.hosts.findIndex(({ name }) => name === "laptop") + 1) as HostId, 1)
  const random = new Random(1, "test")
  const { line, stdin } = apply(...workloads.flatMap((workload) => workload.objects(random)))
  world.input(terminal, { type: "terminal/line", run: "1", line, stdin } as Body, setupTime)
  world.run(seconds(60))
  return world.hash()
}

test("checking invariants does not change a history @long", () => {
  const hash = historyHash(true)
  expect(hash).toMatch(/[1-9a-f]/)
  expect(historyHash(false)).toBe(hash)
})
