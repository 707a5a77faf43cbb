// The control groups of a node's containers. They are kernel memory, kept on the simulated disk so that every process of
// the node can read them.
import { memoised } from "../../../core/base/memo.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Disk } from "../../../core/sim/types.ts"

/** The settings that the kubelet derives from a container's requests and limits. */
export interface CgroupSettings {
  /** Decides the container's share when the node's CPUs are all busy. */
  readonly cpuRequestMilli: number
  readonly cpuLimitMilli?: number
  readonly memoryLimitBytes?: number
  readonly oomScoreAdjust: number
  /** Whether its Pod has an emptyDir or ephemeral-storage limit, so that the kubelet must be notified of writes. */
  readonly limitsStorage: boolean
}

/** A workload in a container that keeps threads busy or holds memory until it is removed. */
export interface Load {
  readonly threads?: number
  /** The process IDs that it takes. */
  readonly processes?: number
  readonly bytes?: number
  /** Growth of `bytes`, up to `maxBytes`. */
  readonly bytesPerSecond?: number
  readonly maxBytes?: number
}

export interface Cgroup {
  readonly container: string
  /** Its Pod. */
  readonly uid: string
  /** "POD/CONTAINER" */
  readonly name: string
  readonly settings: CgroupSettings
  /** Its program's idle memory, and the memory that the program holds for requests. */
  readonly restingBytes: number
  readonly heldBytes: number
  readonly loads: Readonly<Record<string, Load & { readonly since: Micros }>>
  readonly oomKilled?: true
}

/** The machine's size, recorded when its kubelet starts. */
export interface NodeResources {
  readonly cpuMilli: number
  readonly memoryBytes: number
  readonly diskBytes: number
  /** The kubelet is notified when available memory or process IDs fall below these thresholds. */
  readonly notifyBelowBytes: number
  readonly notifyBelowPids: number
  /** Disk space that faults have taken, by fault. A reboot frees it. */
  readonly fills: Readonly<Record<string, number>>
  readonly boots: number
}

export type Reader = Pick<Disk, "read">

const nodeKey = "cgroups/node"
const groupsRoot = "cgroups/containers/"
const groupKey = memoised((container) => groupsRoot + container)

export const nodeResourcesOf = (disk: Reader): NodeResources | undefined =>
  disk.read(nodeKey) as NodeResources | undefined

export const storeNodeResources = (disk: Disk, node: NodeResources): void => disk.write(nodeKey, node)

export const cgroupOf = (disk: Reader, container: string): Cgroup | undefined =>
  disk.read(groupKey(container)) as Cgroup | undefined

export const storeCgroup = (disk: Disk, group: Cgroup): void => disk.write(groupKey(group.container), group)

export const deleteCgroup = (disk: Disk, container: string): void => disk.remove(groupKey(container))

/** The groups whose processes are alive. */
export const cgroupsOf = (disk: Pick<Disk, "entries">): readonly Cgroup[] =>
  Array.from(disk.entries(groupsRoot, prefixEnd(groupsRoot)), ([, group]) => group as Cgroup).filter(
    ({ oomKilled }) => !oomKilled,
  )

export const sumOf = <T>(items: readonly T[], value: (item: T) => number): number =>
  items.reduce((sum, item) => sum + value(item), 0)

export const threadsOf = ({ loads }: Cgroup): number => sumOf(Object.values(loads), ({ threads = 0 }) => threads)
