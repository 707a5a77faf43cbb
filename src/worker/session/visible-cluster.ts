import type { Kernel } from "../../core/sim/kernel.ts"
import { apiSnapshot, clusterSnapshot, type ClusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { viewHosts } from "../observers/host-view.ts"
import type { RunPolicy } from "../protocol/policy.ts"

export type Sight = Pick<RunPolicy["can"], "seeInternals" | "seeFaults">

/** The cluster, as far as a policy shows it. */
export function visibleCluster(kernel: Kernel, { seeInternals, seeFaults }: Sight): ClusterSnapshot {
  return seeInternals ? clusterSnapshot(kernel, seeFaults ? viewHosts(kernel) : []) : apiSnapshot(kernel)
}
