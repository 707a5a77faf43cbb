import { never, type Micros } from "../base/time.ts"

/**
 * Returns the exclusive time up to which each shard (a kernel that runs some of the hosts) may safely run: the other
 * shards' earliest event plus `floor`, the minimum latency between shards, but at most `until`. `nextAt[i]` is the time
 * of shard i's earliest pending event, including messages in flight to it. A shard's own messages can cause earlier
 * replies, so `Kernel.run` also stops `2 * floor` after its first message to another shard.
 */
export function windowEnds(nextAt: readonly Micros[], floor: Micros, until: Micros): Micros[] {
  return nextAt.map((_, shard) => {
    let earliest: number = never
    nextAt.forEach((at, other) => {
      if (other !== shard && at < earliest) earliest = at
    })
    return Math.min(until, earliest === never ? never : earliest + floor) as Micros
  })
}
