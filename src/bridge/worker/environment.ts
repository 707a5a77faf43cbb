import type { Topology } from "../../cluster/topology.ts"
import type { Answer } from "../../protocol/protocol.ts"
import type { Shard, ShardSetup } from "../shards/shard.ts"

/** What the engine needs of the worker that it lives in. */
export interface Surroundings {
  readonly answer: (answer: Answer) => void
  readonly wallMillis: () => number
  /** Calls back soon, after messages that wait. */
  readonly soon: (action: () => void) => void
  /** Calls back in a few milliseconds, when there is nothing to do before. */
  readonly later: (action: () => void) => void
  /** How many workers share a new world, this one included. */
  readonly workers: (topology: Topology) => number
  /** The shards of the others. */
  readonly others: (setup: ShardSetup) => readonly Shard[]
}
