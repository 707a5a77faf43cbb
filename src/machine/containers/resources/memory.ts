// Container memory usage, and the OOM killer's choice of victim.
import { seconds, type Micros } from "../../../core/base/time.ts"
import { sumOf, type Cgroup, type NodeResources } from "./cgroups.ts"
import { systemUsage } from "./resting.ts"

type TimedLoad = Cgroup["loads"][string]

const loadBytes = ({ bytes = 0, bytesPerSecond = 0, maxBytes = Infinity, since }: TimedLoad, now: Micros): number =>
  Math.min(maxBytes, bytes + Math.floor((bytesPerSecond * (now - since)) / seconds(1)))

const growingLoads = ({ loads }: Cgroup, now: Micros): readonly TimedLoad[] =>
  Object.values(loads).filter((load) => load.bytesPerSecond && loadBytes(load, now) < (load.maxBytes ?? Infinity))

export const memoryOf = (group: Cgroup, now: Micros): number =>
  group.restingBytes + group.heldBytes + sumOf(Object.values(group.loads), (load) => loadBytes(load, now))

/** In bytes per second. */
export const growthOf = (group: Cgroup, now: Micros): number =>
  sumOf(growingLoads(group, now), ({ bytesPerSecond = 0 }) => bytesPerSecond)

export const isOverLimit = (group: Cgroup, now: Micros): boolean =>
  memoryOf(group, now) > (group.settings.memoryLimitBytes ?? Infinity)

export const availableMemory = (node: NodeResources, groups: readonly Cgroup[], now: Micros): number =>
  node.memoryBytes - systemUsage.bytes - sumOf(groups, (group) => memoryOf(group, now))

/** The container with the highest oom_score: its part of the node's memory in thousandths, plus its adjustment. */
export function oomVictim(node: NodeResources, groups: readonly Cgroup[], now: Micros): Cgroup | undefined {
  const score = (group: Cgroup): number =>
    (1_000 * Math.min(node.memoryBytes, memoryOf(group, now))) / node.memoryBytes + group.settings.oomScoreAdjust
  return groups.toSorted((a, b) => score(b) - score(a))[0]
}

/** When growing memory next crosses a limit or threshold, or stops growing; undefined if nothing grows. */
export function nextMemoryEvent(node: NodeResources, groups: readonly Cgroup[], now: Micros): Micros | undefined {
  const timeToExceed = (roomBytes: number, bytesPerSecond = 0): number =>
    roomBytes >= 0 && bytesPerSecond > 0 ? Math.ceil(((roomBytes + 1) * seconds(1)) / bytesPerSecond) : Infinity
  const available = availableMemory(node, groups, now)
  const growth = sumOf(groups, (group) => growthOf(group, now))
  const soonest = Math.min(
    timeToExceed(available, growth),
    timeToExceed(available - node.notifyBelowBytes, growth),
    ...groups.flatMap((group) => [
      timeToExceed((group.settings.memoryLimitBytes ?? Infinity) - memoryOf(group, now), growthOf(group, now)),
      ...growingLoads(group, now).map((load) =>
        timeToExceed((load.maxBytes ?? Infinity) - loadBytes(load, now), load.bytesPerSecond),
      ),
    ]),
  )
  return soonest === Infinity ? undefined : ((now + soonest) as Micros)
}
