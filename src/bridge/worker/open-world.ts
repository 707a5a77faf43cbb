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

/** The parameters for opening a world. */
export interface Opening {
  readonly seed: number
  readonly topology: JsonObject
  readonly epochMicros: number
  readonly branches: readonly SavedBranch[]
  /** The branch to show. */
  readonly branch: number | undefined
  /** The initial fast-forward. */
  readonly start: Run
  /** Overrides the number of workers, to test that it does not affect the history. */
  readonly workers?: number | undefined
}

/** The options for a new world. */
export const openingOf = (
  seed: number,
  topology: JsonObject,
  { start = firstMinute, workers }: { readonly start?: Run | undefined; readonly workers?: number | undefined } = {},
): Opening => ({ seed, topology, workers, epochMicros, branches: [], branch: undefined, start })

/** The options for reopening a saved world at the time it was saved. */
export const openingOfSaved = ({ seed, topology, epochMicros: epoch, branches, branch, now }: Saved): Opening => ({
  seed,
  topology,
  epochMicros: epoch,
  branches,
  branch,
  start: { until: now, resume: false },
})

/** Opens a world at time 0, in this worker and any others, or returns an error. */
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
