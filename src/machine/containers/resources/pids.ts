// The process IDs that are in use on a node.
import type { Disk } from "../../../core/sim/types.ts"
import { cgroupsOf, nodeResourcesOf, sumOf, type Cgroup, type NodeResources } from "./cgroups.ts"

/** Kernel threads and the system's daemons. */
const systemPids = 250
/** The kernel sets threads-max so that the threads' stacks fit in an eighth of the memory. */
const memoryBytesPerThread = 128 * 1_024
const pidMax = 4_194_304

export const pidCapacity = ({ memoryBytes }: Pick<NodeResources, "memoryBytes">): number =>
  Math.min(pidMax, Math.floor(memoryBytes / memoryBytesPerThread))

export const pidsOf = ({ loads }: Cgroup): number => 1 + sumOf(Object.values(loads), ({ processes = 0 }) => processes)

export const availablePids = (node: NodeResources, groups: readonly Cgroup[]): number =>
  Math.max(0, pidCapacity(node) - systemPids - sumOf(groups, pidsOf))

/** Whether the node has enough free process IDs. Without a kubelet, they are not counted. */
export function canFork(disk: Disk, processes: number): boolean {
  const node = nodeResourcesOf(disk)
  return !node || processes <= availablePids(node, cgroupsOf(disk))
}

/** Whether the kubelet must be notified. By default it has no threshold for PIDs. */
export const isShortOfPids = (node: NodeResources, groups: readonly Cgroup[]): boolean =>
  node.notifyBelowPids > 0 && availablePids(node, groups) < node.notifyBelowPids
