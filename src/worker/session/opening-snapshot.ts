import { epochMicros } from "../../world/cluster/epoch.ts"
import { encodeSnapshot } from "../history/world-snapshot.ts"
import type { PreloadRequest } from "../protocol/protocol.ts"
import type { SnapshotBytes } from "../protocol/snapshot.ts"
import { openObservedWorld } from "./observed-world.ts"
import { newWorldOptions } from "./open-world.ts"
import { runToOpening, snapshotAtOpening } from "./scenario-opening.ts"

/** Runs a scenario's past as a session would, and returns the snapshot of its opening, if it has one. */
export async function openingSnapshot({
  seed,
  topology,
  scenario,
}: Omit<PreloadRequest, "type">): Promise<SnapshotBytes | undefined> {
  const world = await openObservedWorld(
    { ...newWorldOptions(seed, topology), scenario },
    { workers: () => 1, openRemoteShards: () => [], soon: (action) => action() },
  )
  if ("refused" in world) return undefined
  await runToOpening(world.observed)
  const snapshot = snapshotAtOpening(world.observed, { topology: world.topology, epochMicros })
  return snapshot && encodeSnapshot(snapshot, () => Promise.resolve())
}
