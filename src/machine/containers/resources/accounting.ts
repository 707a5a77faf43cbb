// Changes to control groups. Each keeps the usage counters in step and, where a limit may be reached, wakes the monitor.
import type { Micros } from "../../../core/base/time.ts"
import { actorId, type Context } from "../../../core/sim/types.ts"
import {
  cgroupOf,
  cgroupsOf,
  deleteCgroup,
  nodeResourcesOf,
  storeCgroup,
  threadsOf,
  type Cgroup,
  type Load,
} from "./cgroups.ts"
import { count } from "./counters.ts"
import { setBusyThreads } from "./cpu.ts"
import { forgetBandwidth } from "./quota.ts"
import { availableMemory, growthOf, isOverLimit, memoryOf } from "./memory.ts"
import { isShortOfPids } from "./pids.ts"

export function createCgroup(context: Context, group: Omit<Cgroup, "heldBytes" | "loads">): void {
  storeCgroup(context.disk, { ...group, heldBytes: 0, loads: {} })
  watchMemory(context)
}

export function removeCgroup(context: Context, container: string): void {
  if (!cgroupOf(context.disk, container)) return
  setBusyThreads(context, container, 0)
  forgetBandwidth(context.disk, container)
  deleteCgroup(context.disk, container)
}

/** Does nothing, and returns false, for a container without a control group. */
export function updateCgroup(context: Context, container: string, changes: Partial<Cgroup>): boolean {
  const before = cgroupOf(context.disk, container)
  if (!before) return false
  const group = { ...before, ...changes }
  storeCgroup(context.disk, group)
  countMemory(context, group)
  if (changes.loads || changes.settings) setBusyThreads(context, container, threadsOf(group))
  if (group.heldBytes >= before.heldBytes) watchMemory(context)
  return true
}

/** Adds, replaces or, without `load`, removes one of a container's loads. */
export function setLoad(context: Context, container: string, name: string, load?: Load): void {
  const { [name]: before, ...others } = cgroupOf(context.disk, container)?.loads ?? {}
  if (load) updateCgroup(context, container, { loads: { ...others, [name]: { ...load, since: context.now } } })
  else if (before) updateCgroup(context, container, { loads: others })
}

export function countMemory(context: Context, group: Cgroup): void {
  const bytes = memoryOf(group, context.now) - group.restingBytes
  count(context, group.container, 0, { bytes, bytesPerSecond: growthOf(group, context.now) })
}

/** A node whose memory is steady and sufficient causes no events. */
export function watchMemory(context: Context): void {
  const { disk, now } = context
  const node = nodeResourcesOf(disk)
  if (!node) return
  const groups = cgroupsOf(disk)
  const needsCheck =
    availableMemory(node, groups, now) < node.notifyBelowBytes ||
    isShortOfPids(node, groups) ||
    groups.some((group) => isOverLimit(group, now) || growthOf(group, now) > 0)
  if (needsCheck) context.send(actorId(context.host, 0), 0, (now + 1) as Micros, { type: "resources/check" })
}
