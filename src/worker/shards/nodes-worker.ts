import { openCluster } from "../../world/cluster/cluster.ts"
import { readTopology } from "../../world/cluster/topology.ts"
import { Kernel } from "../../core/sim/kernel.ts"
import { serveShard } from "./remote-shard.ts"
import { LocalShard, type ShardSetup } from "./shard.ts"

/**
 * Asks the second worker to open its shard (the part of the simulated cluster with the nodes) and serve it on `port`.
 */
export interface OpenShardRequest extends ShardSetup {
  readonly port: MessagePort
}

/** Opens the shard that runs the nodes. Requests that arrive in the meantime wait in the channel. */
export function serveNodes({ topology: requested, seed, epochMicros, shards, port }: OpenShardRequest): void {
  const topology = readTopology({ ...requested, seed })
  if ("error" in topology) return
  const { setup, split } = openCluster(topology, { epochMicros, shards })
  serveShard(port, new LocalShard(new Kernel({ ...setup, owns: (host) => split?.shardOf(host) === 1 })))
}
