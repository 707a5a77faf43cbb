import type { Json } from "../../../core/base/json.ts"
import { minutes } from "../../../core/base/time.ts"
import { NoValue } from "../../../core/cel/values.ts"
import {
  addToSlot,
  bucketsOf,
  closeBucket,
  failuresOf,
  percentile,
  responsesOf,
  type Bucket,
} from "../../traffic/buckets.ts"
import type { ClusterReader } from "./cluster-reader.ts"
import type { TrafficStats } from "./eval-context.ts"

const windowMax = minutes(5)

/** The requests of a stream of user traffic in the last `window` microseconds; undefined if it has not started. */
export function recentTraffic(
  { traffic = {}, now }: ClusterReader,
  name: string,
  window: Json,
): TrafficStats | undefined {
  if (typeof window !== "number" || window <= 0 || window > windowMax)
    throw new NoValue(`the window of traffic() is a duration of at most ${windowMax / minutes(1)}m`)
  const flow = Object.hasOwn(traffic, name) ? traffic[name] : undefined
  if (!flow) return undefined
  const from = now - window
  const buckets = [...bucketsOf(flow.history, from), ...(flow.now.at >= from ? [closeBucket(flow.now)] : [])]
  const sum = (count: (bucket: Bucket) => number): number => buckets.reduce((total, each) => total + count(each), 0)
  return {
    sent: sum(({ sent }) => sent),
    succeeded: sum(responsesOf),
    failed: sum(failuresOf),
    latencyAt(permille) {
      const counts: Record<number, number> = {}
      for (const { latency } of buckets)
        for (const [slot, count] of Object.entries(latency)) addToSlot(counts, Number(slot), count)
      return percentile(counts, permille)
    },
  }
}
