import { optional, record } from "../../../core/base/shape/record.ts"
import { duration } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import { millis } from "../../../core/base/time.ts"
import type { PodNetworkFault } from "./fault.ts"
import { peerFields, peerProblem, sharesNodeNetwork } from "./pod-network.ts"

const settings = record({
  ...peerFields,
  delay: optional(described("The delay of each packet. Default: 200ms", duration)),
  jitter: optional(described("The most that is added at random. Default: 0s", duration)),
})

/** Delays packets between Pods. */
export const podLatency: PodNetworkFault<Shaped<typeof settings>> = {
  hits: "pods",
  settings,
  problem: peerProblem,
  cannot: sharesNodeNetwork,
  effect: ({ delay = millis(200), jitter = millis(0) }) => ({
    type: "latency",
    extraMicros: delay,
    jitterMicros: jitter,
  }),
}
