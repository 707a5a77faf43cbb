import type { JsonObject } from "../../base/json.ts"
import type { Micros } from "../../base/time.ts"
import { epochMicros } from "../../cluster/epoch.ts"
import { openCluster } from "../../cluster/cluster.ts"
import { readTopology, type Topology } from "../../cluster/topology.ts"
import { Kernel } from "../../sim/kernel.ts"
import { Chronicle } from "../history/history.ts"
import { LocalShard } from "../shards/shard.ts"
import type { Surroundings } from "./environment.ts"
import type { Saved } from "../../sim/recording.ts"
import type { Run, SavedBranch } from "../../protocol/time.ts"
import { firstMinute } from "./timing.ts"

/** What a world is opened from. */
export interface Opening {
  readonly seed: number
  readonly topology: JsonObject
  readonly epochMicros: number
  readonly branches: readonly SavedBranch[]
  /** The branch that is to be shown. */
  readonly branch: number | undefined
  /** Where it is run at once. */
  readonly start: Run
  /** How many workers share it, where somebody wants to know whether that shows. */
  readonly workers?: number | undefined
}

/** A new world. */
export const openingOf = (
  seed: number,
  topology: JsonObject,
  { start = firstMinute, workers }: { readonly start?: Run | undefined; readonly workers?: number | undefined } = {},
): Opening => ({ seed, topology, workers, epochMicros, branches: [], branch: undefined, start })

/** A world that was saved, at the moment at which it was left. */
export const openingOfSaved = ({ seed, topology, epochMicros: epoch, branches, branch, now }: Saved): Opening => ({
  seed,
  topology,
  epochMicros: epoch,
  branches,
  branch,
  start: { until: now, resume: false },
})

/** The world at its beginning, in this worker and others; or why it can't be. */
export async function openWorld(
  opening: Opening,
  around: Pick<Surroundings, "workers" | "others">,
): Promise<{ readonly topology: Topology; readonly chronicle: Chronicle } | { readonly error: string }> {
  const { seed, topology: wanted } = opening
  const topology = readTopology({ ...wanted, seed })
  if ("error" in topology) return topology
  const workers = opening.workers ?? around.workers(topology)
  const { setup, split } = openCluster(topology, { epochMicros: opening.epochMicros, shards: workers })
  const local = new LocalShard(new Kernel(split ? { ...setup, owns: (host) => split.shardOf(host) === 0 } : setup))
  const rest =
    workers > 1 ? around.others({ seed, topology: wanted, epochMicros: opening.epochMicros, shards: workers }) : []
  return {
    topology,
    chronicle: await Chronicle.open(
      [local, ...rest],
      split ?? { shardOf: () => 0, floor: 1 as Micros },
      opening.branches,
      opening.branch,
    ),
  }
}
