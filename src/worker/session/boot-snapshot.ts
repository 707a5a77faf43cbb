import { assert } from "../../core/base/assert.ts"
import { epochMicros, headStart } from "../../world/cluster/epoch.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import type { SnapshotBytes } from "../protocol/snapshot.ts"
import { encodeSnapshot } from "../history/world-snapshot.ts"
import { ObservedHistory } from "./observed-history.ts"
import { newWorldOptions, openWorld } from "./open-world.ts"

/** Runs a new cluster's first minute as a session would, and returns its snapshot. */
export async function bootSnapshot(topology: Topology): Promise<SnapshotBytes> {
  const options = newWorldOptions(topology.seed, topology)
  const world = await openWorld(options, { workers: () => 1, openRemoteShards: () => [] })
  assert(!("error" in world), "a topology that was read is valid")
  const observed = new ObservedHistory(world.history, () => Promise.resolve())
  await observed.runTo(headStart)
  const snapshot = observed.snapshot({ topology: world.topology, epochMicros })
  assert(snapshot, "a booted cluster has a snapshot")
  return encodeSnapshot(snapshot, () => Promise.resolve())
}
