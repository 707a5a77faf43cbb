import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { actorId, type HostId } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import type { HostNetwork } from "../../machine/net/host-network.ts"
import { setupOf } from "./headless-cluster.ts"
import { defaultTopology } from "./topology.ts"

test("the users' machine gets its Service rules back after a reboot @medium", () => {
  const setup = setupOf({ ...defaultTopology, nodes: 1 })
  const index = setup.hosts.findIndex(({ name }) => name === "users")
  const world = new World(setup)
  const rulesAt = (second: number) => {
    world.run(seconds(second))
    const { network } = (world.kernels[0]?.hosts[index]?.actors[0]?.state ?? {}) as { network?: HostNetwork }
    return network?.tables.nat["KUBE-SERVICES"] ?? []
  }
  const before = rulesAt(40)
  expect(before.length).toBeGreaterThan(1)
  world.input(actorId((index + 1) as HostId, 0), { type: "host/crash" })
  expect(rulesAt(41)).toEqual([])
  world.input(actorId((index + 1) as HostId, 0), { type: "host/restart" })
  expect(rulesAt(55)).toEqual(before)
})
