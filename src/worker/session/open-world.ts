import type { JsonObject } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { readTopology, type Topology } from "../../world/cluster/topology.ts"
import { Kernel } from "../../core/sim/kernel.ts"
import { History } from "../history/history.ts"
import { LocalShard } from "../shards/shard.ts"
import type { WorkerEnvironment } from "./environment.ts"
import type { Saved } from "../../core/sim/recording.ts"
import type { FastForward, SavedBranch } from "../protocol/time.ts"
import type { ScenarioStart } from "../protocol/scenario.ts"
import type { SnapshotBytes } from "../protocol/snapshot.ts"
import { decodeSnapshot, hasCommitTimes, isOnTheWay, type WorldSnapshot } from "../history/world-snapshot.ts"
import { branchToOpening } from "./scenario-opening.ts"
import { firstMinute } from "./timing.ts"

/** The parameters for opening a simulated cluster (a world). */
export interface WorldOptions {
  /** The ID of the page's request, if the world is opened for a page. */
  readonly openingId?: number
  readonly seed: number
  readonly topology: JsonObject
  readonly epochMicros: number
  readonly branches: readonly SavedBranch[]
  /** The branch to show. */
  readonly branch: number | undefined
  /** The initial fast-forward. */
  readonly start: FastForward
  /** Whether the initial fast-forward ends before the page is told of the world, which it is already showing. */
  readonly isPrepared?: boolean
  /** Starts after the first minute, before the page is told of the world. */
  readonly scenario?: ScenarioStart | undefined
  /** Overrides the number of workers, to test that it does not affect the history. */
  readonly workers?: number | undefined
  /** Skips a part of the initial fast-forward, or the scenario's past, if it fits. */
  readonly snapshot?: SnapshotBytes | undefined
  readonly openingSnapshotKey?: string | undefined
}

/** The options for a new world. */
export const newWorldOptions = (
  seed: number,
  topology: JsonObject,
  {
    start = firstMinute,
    workers,
  }: { readonly start?: FastForward | undefined; readonly workers?: number | undefined } = {},
): WorldOptions => ({ seed, topology, workers, epochMicros, branches: [], branch: undefined, start })

/** The options for reopening a saved world at the time it was saved. */
export const savedWorldOptions = ({
  seed,
  topology,
  epochMicros: epoch,
  branches,
  branch,
  now,
}: Saved): WorldOptions => ({
  seed,
  topology,
  epochMicros: epoch,
  branches,
  branch,
  start: { until: now, resume: false },
})

interface OpenedWorld {
  readonly topology: Topology
  readonly history: History
  /** The snapshot of the options, if the world can be moved to it. */
  readonly snapshot: WorldSnapshot | undefined
}

/** Opens a world at time 0, in this worker and any others, or returns an error. */
export async function openWorld(
  options: WorldOptions,
  env: Pick<WorkerEnvironment, "workers" | "openRemoteShards">,
): Promise<OpenedWorld | { readonly error: string }> {
  const { seed, topology: requested } = options
  const topology = readTopology({ ...requested, seed })
  if ("error" in topology) return topology
  const workers = options.workers ?? env.workers(topology)
  const commits = options.branches.flatMap((branch) => branch.commits ?? [])
  const { setup, split } = openCluster(topology, { epochMicros: options.epochMicros, shards: workers, commits })
  const local = new LocalShard(new Kernel(split ? { ...setup, owns: (host) => split.shardOf(host) === 0 } : setup))
  const rest =
    workers > 1
      ? env.openRemoteShards({ seed, topology: requested, epochMicros: options.epochMicros, shards: workers })
      : []
  const layout = split ?? { shardOf: () => 0, floor: 1 as Micros }
  const snapshot = options.snapshot && workers === 1 ? await decodeSnapshot(options.snapshot) : undefined
  const cluster = { topology, epochMicros: options.epochMicros }
  const started = snapshot && options.scenario && branchToOpening(snapshot, cluster, options.scenario)
  if (started) return { topology, history: await History.open([local], layout, [started]), snapshot }
  const history = await History.open([local, ...rest], layout, options.branches, options.branch)
  const origin = { ...cluster, inputs: history.branch.inputs }
  const fits =
    snapshot !== undefined && isOnTheWay(snapshot, origin, options.start.until) && hasCommitTimes(snapshot, commits)
  return { topology, history, snapshot: fits ? snapshot : undefined }
}
