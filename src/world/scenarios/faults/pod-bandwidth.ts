import { optional, record } from "../../../core/base/shape/record.ts"
import { integerShape } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import type { PodNetworkFault } from "./fault.ts"
import { peerFields, peerProblem, sharesNodeNetwork } from "./pod-network.ts"

const settings = record({
  ...peerFields,
  kibPerSecond: optional(described("The rate at which each Pod may send. Default: 100", integerShape(1, 1_048_576))),
})

/** Limits the rate at which each Pod sends, so large responses are slow and a busy Pod builds up a queue. */
export const podBandwidth: PodNetworkFault<Shaped<typeof settings>> = {
  hits: "pods",
  settings,
  problem: peerProblem,
  cannot: sharesNodeNetwork,
  effect: ({ kibPerSecond = 100 }) => ({ type: "bandwidth", bytesPerSecond: kibPerSecond * 1_024 }),
}
