import type { PodNetworkFault } from "./fault.ts"
import { peerProblem, peerSettings, sharesNodeNetwork, type PeerSettings } from "./pod-network.ts"

/** Drops all packets between Pods, even on the same node. */
export const podPartition: PodNetworkFault<PeerSettings> = {
  hits: "pods",
  settings: peerSettings,
  problem: peerProblem,
  cannot: sharesNodeNetwork,
  effect: () => ({ type: "partition" }),
}
