import { optional, record } from "../../../core/base/shape/record.ts"
import { integerShape } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import type { PodNetworkFault } from "./fault.ts"
import { peerFields, peerProblem, sharesNodeNetwork } from "./pod-network.ts"

const settings = record({
  ...peerFields,
  share: optional(described("The percentage of packets that arrive twice. Default: 30", integerShape(1, 100))),
})

/** Sends a percentage of the packets between Pods twice. TCP discards the copies; UDP delivers them. */
export const podPacketDuplication: PodNetworkFault<Shaped<typeof settings>> = {
  hits: "pods",
  settings,
  problem: peerProblem,
  cannot: sharesNodeNetwork,
  effect: ({ share = 30 }) => ({ type: "duplicate", percent: share }),
}
