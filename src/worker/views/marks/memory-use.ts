// The memory that containers hold at this moment, from their control groups. `kubectl top` lags behind it.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Micros } from "../../../core/base/time.ts"
import { cgroupOf, cgroupsOf, nodeResourcesOf, sumOf } from "../../../machine/containers/resources/cgroups.ts"
import { availableMemory, memoryOf } from "../../../machine/containers/resources/memory.ts"
import type { MemoryUse } from "../../protocol/marks.ts"
import { diskOf } from "../images.ts"
import { runtimePodOf, type Machine } from "./machines.ts"

const inMebibytes = (bytes: number): number => Math.round(bytes / 2 ** 20)

export function podMemory(pod: Pod, machine: Machine, now: Micros): MemoryUse | undefined {
  if (machine.host.condition === "down") return undefined
  const disk = diskOf(machine.host)
  const running = runtimePodOf(machine, pod).containers.filter(({ state }) => state === "running")
  const containers = running.flatMap(({ id, name }) => {
    const group = cgroupOf(disk, id)
    return group ? { name, used: memoryOf(group, now), limit: group.settings.memoryLimitBytes ?? Infinity } : []
  })
  if (containers.some(({ limit }) => limit === Infinity))
    return { used: inMebibytes(sumOf(containers, ({ used }) => used)), limit: undefined }
  // A limit applies to one container, so a sum would hide the one that is about to be killed.
  const [fullest] = containers.toSorted((a, b) => b.used / b.limit - a.used / a.limit)
  if (!fullest) return undefined
  const { name, used, limit } = fullest
  return { used: inMebibytes(used), limit: inMebibytes(limit), ...(containers.length > 1 && { container: name }) }
}

export function nodeMemory({ host }: Machine, now: Micros): MemoryUse | undefined {
  const disk = diskOf(host)
  const node = nodeResourcesOf(disk)
  if (!node || host.condition === "down") return undefined
  const free = Math.max(0, availableMemory(node, cgroupsOf(disk), now))
  return { used: inMebibytes(node.memoryBytes - free), limit: inMebibytes(node.memoryBytes) }
}
