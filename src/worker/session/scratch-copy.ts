// Runs a scratch world, whose shards may be in several workers, as a `ClusterCopy`.
import { micros, never } from "../../core/base/time.ts"
import { ClusterCopy, type CopiedCluster } from "../../world/cluster/cluster-copy.ts"
import { localOf } from "../history/history.ts"
import type { ShardedWorld } from "../shards/sharded-world.ts"

type Slice = Promise<unknown>

export type ScratchCopy = ClusterCopy<Slice>

const eventsPerSlice = 200

/**
 * `turn` lets other work run before each slice, and cancels the wait by throwing. The copy has no budget, because its
 * result must be complete in a cluster of any size.
 */
export function scratchCopy(world: ShardedWorld, turn: () => Promise<void>): ScratchCopy {
  const { kernel } = localOf(world)
  // These are from the replay that led here.
  kernel.takeOutputs()
  const cluster: CopiedCluster<Slice> = {
    kernel,
    get now() {
      return world.now
    },
    get nextAt() {
      const inputAt = world.nextInput?.at ?? never
      return inputAt < world.nextAt ? inputAt : world.nextAt
    },
    *run(end, eventsMax) {
      const before = world.eventsHandled
      yield turn().then(() => world.advance(micros(end - 1), eventsMax))
      return world.eventsHandled - before
    },
    takeOutputs: () => kernel.takeOutputs(),
    input: (to, body) => world.input(to, body).number,
  }
  return new ClusterCopy(cluster, { eventsPerSlice })
}

export async function runThrough(copy: ScratchCopy, until: number): Promise<void> {
  for (const slice of copy.wait({ until: micros(until) })) await slice
}
