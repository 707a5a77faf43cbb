// What the eviction manager measures.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { cgroupOf, cgroupsOf, sumOf, type NodeResources } from "../../../machine/containers/resources/cgroups.ts"
import { availableMemory, memoryOf } from "../../../machine/containers/resources/memory.ts"
import { availablePids, pidCapacity, pidsOf } from "../../../machine/containers/resources/pids.ts"
import { bytesBelow, containerStorageOf, nodeStorageOf } from "../../../machine/containers/resources/storage.ts"
import { podIn } from "../../../machine/containers/runtime/records.ts"
import type { Context } from "../../../core/sim/types.ts"
import { directoryOf } from "../volumes/pod-volumes.ts"
import type { PodUsage, StarvedResource } from "./policy.ts"
import type { Observation } from "./thresholds.ts"

export function observe({ disk, now }: Context, node: NodeResources): Readonly<Record<StarvedResource, Observation>> {
  const groups = cgroupsOf(disk)
  const free = (bytes: number): number => wholeKibibytes(Math.max(0, bytes))
  return {
    memory: { available: free(availableMemory(node, groups, now)), capacity: node.memoryBytes },
    "ephemeral-storage": { available: free(node.diskBytes - nodeStorageOf(disk, node)), capacity: node.diskBytes },
    pids: { available: availablePids(node, groups), capacity: pidCapacity(node) },
  }
}

const wholeKibibytes = (bytes: number): number => bytes - (bytes % 1_024)

/** The emptyDir volumes that are on disk, by name. */
export const emptyDirUsage = ({ disk }: Context, { metadata, spec }: Pod): Readonly<Record<string, number>> =>
  Object.fromEntries(
    (spec.volumes ?? [])
      .filter(({ emptyDir }) => emptyDir && emptyDir.medium !== "Memory")
      .map((volume) => [volume.name, bytesBelow(disk, directoryOf(metadata.uid ?? "", volume))]),
  )

export function usageOf(context: Context, pod: Pod, resource: StarvedResource): PodUsage {
  const { disk, now } = context
  const containers = podIn(disk, pod.metadata.uid ?? "").containers.flatMap(({ id, name }) => {
    const group = cgroupOf(disk, id)
    if (!group) return []
    if (resource === "pids") return [[name, pidsOf(group)] as const]
    return [
      [name, resource === "memory" ? wholeKibibytes(memoryOf(group, now)) : containerStorageOf(disk, id)] as const,
    ]
  })
  const volumes = resource === "ephemeral-storage" ? Object.entries(emptyDirUsage(context, pod)) : []
  return {
    pod,
    total: sumOf([...containers, ...volumes], ([, amount]) => amount),
    containers: Object.fromEntries(containers),
  }
}
