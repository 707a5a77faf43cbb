import { optional, record } from "../../../core/base/shape/record.ts"
import { integerShape } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import type { PodNetworkFault } from "./fault.ts"
import { peerFields, peerProblem, sharesNodeNetwork } from "./pod-network.ts"

const settings = record({
  ...peerFields,
  loss: optional(described("The percentage of packets that are dropped. Default: 30", integerShape(1, 100))),
})

/** Drops a percentage of the packets between Pods. TCP retransmits them; UDP does not. */
export const podPacketLoss: PodNetworkFault<Shaped<typeof settings>> = {
  hits: "pods",
  settings,
  problem: peerProblem,
  cannot: sharesNodeNetwork,
  effect: ({ loss = 30 }) => ({ type: "loss", percent: loss }),
}
