import { expect, test } from "vitest"
import { latestProfile } from "../../../worker/protocol/time.ts"
import { readTopology } from "../../../world/cluster/topology.ts"
import { topologyOfCopy } from "./profile-copy.ts"

test("a copy keeps the machines, has the workers that exist now, and needs no kubeadm", () => {
  const original = { profile: 3, controlPlanes: 3, zones: 2, nodesPerZone: 1, setup: "manual", prepared: false }
  const copy = topologyOfCopy(original, 5)
  expect(copy).toEqual({ profile: latestProfile, controlPlanes: 3, zones: 2, nodes: 5 })
  expect(readTopology(copy)).not.toHaveProperty("error")
})
