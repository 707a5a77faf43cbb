import type { Topology } from "../../world/cluster/topology.ts"
import type { WorkerResponse } from "../protocol/protocol.ts"
import type { Shard, ShardSetup } from "../shards/shard.ts"

/** The services that the engine needs from the worker that hosts it. */
export interface WorkerEnvironment {
  readonly respond: (response: WorkerResponse) => void
  readonly wallMillis: () => number
  /** Calls back as soon as pending messages have been handled. */
  readonly soon: (action: () => void) => void
  /** Calls back after a delay. Returns a function that cancels the call. */
  readonly later: (action: () => void, millis: number) => () => void
  /** Whether the tab is hidden, or shows another page in place of the cluster. */
  readonly isHidden: () => boolean
  /** How many workers share a new simulated cluster, this one included. */
  readonly workers: (topology: Topology) => number
  /** Opens the parts of the cluster (shards) that the other workers simulate. */
  readonly openRemoteShards: (setup: ShardSetup) => readonly Shard[]
}
