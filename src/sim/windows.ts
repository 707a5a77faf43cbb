import { never, type Micros } from "../base/time.ts"

/**
 * The exclusive time up to which each shard may run: the other shards' earliest event plus the minimum cross-shard
 * latency. `nextAt[i]` is shard i's earliest pending event, including messages in flight to it. The kernel also stops a
 * shard `2 * floor` after its own first cross-shard send.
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
