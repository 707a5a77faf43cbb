import { notifyLocally, type LocalNotification } from "../../net/local.ts"
import { processWatch, type Context, type Program } from "../../../core/sim/types.ts"
import { podIn, processIn } from "../runtime/records.ts"
import { countMemory, setLoad } from "./accounting.ts"
import { cgroupsOf, nodeResourcesOf, storeCgroup, storeNodeResources, type Cgroup, type Load } from "./cgroups.ts"
import { availableMemory, isOverLimit, nextMemoryEvent, oomVictim } from "./memory.ts"
import { nodeStorageOf } from "./storage.ts"
import { isShortOfPids } from "./pids.ts"
import { setImpairment, type Impairment } from "../impairments.ts"

interface ContainerName {
  /** "POD/CONTAINER" */
  readonly process: string
  readonly namespace: string
}

/** A fault adds a load to a container or, without `load`, removes it. */
export interface LoadFault extends ContainerName {
  readonly type: "resources/load"
  readonly name: string
  readonly load?: Load
}

/** A fault impairs a container or, without `impairment`, stops doing so. */
export interface ImpairmentFault extends ContainerName {
  readonly type: "resources/impair"
  readonly name: string
  readonly impairment?: Impairment
}

/** A fault fills the node's disk up to a percentage. With 0 it frees what it took. */
export interface FillFault {
  readonly type: "resources/fill"
  readonly name: string
  readonly percent: number
}

/** Tells the kubelet that memory, disk space or process IDs may be short. `oomVictim` is set if the node ran out of memory. */
export interface UsageReport extends LocalNotification {
  readonly type: "usage/changed"
  readonly oomVictim?: string
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    resourceMonitor: LoadFault | ImpairmentFault | FillFault | UsageReport | { readonly type: "resources/check" }
  }
}

const killedCode = 137

/**
 * The part of a node's kernel that enforces memory limits. It starts when it is first needed and works without the
 * kubelet and the runtime. Its only timer is set for the moment at which growing memory will cross a threshold.
 */
export const resourceMonitor: Program = {
  name: "resource-monitor",
  start: () => ({}),
  handle(_state, body, context) {
    if (body.type === "resources/load") injectLoad(context, body)
    else if (body.type === "resources/impair") impair(context, body)
    else if (body.type === "resources/fill") fillDisk(context, body)
    else enforceMemory(context)
  },
}

export function reportUsage(context: Context, details: Pick<UsageReport, "oomVictim"> = {}): void {
  const report: UsageReport = { type: "usage/changed", binding: processWatch, ...details }
  notifyLocally(context, report)
}

const containerIds = ({ disk }: Context, { process, namespace }: ContainerName): readonly string[] =>
  cgroupsOf(disk)
    .filter(({ name, uid }) => name === process && podIn(disk, uid).sandboxes[0]?.namespace === namespace)
    .map(({ container }) => container)

function injectLoad(context: Context, fault: LoadFault): void {
  for (const id of containerIds(context, fault)) setLoad(context, id, fault.name, fault.load)
}

function impair(context: Context, fault: ImpairmentFault): void {
  for (const id of containerIds(context, fault)) setImpairment(context.disk, id, fault.name, fault.impairment)
}

function fillDisk(context: Context, { name, percent }: FillFault): void {
  const node = nodeResourcesOf(context.disk)
  if (!node) return
  const { [name]: _before, ...others } = node.fills
  const bytes = Math.floor((node.diskBytes * percent) / 100) - nodeStorageOf(context.disk, { ...node, fills: others })
  storeNodeResources(context.disk, { ...node, fills: bytes > 0 ? { ...others, [name]: bytes } : others })
  reportUsage(context)
}

function enforceMemory(context: Context): void {
  const { disk, now } = context
  const node = nodeResourcesOf(disk)
  if (!node) return
  for (const group of cgroupsOf(disk)) if (isOverLimit(group, now)) oomKill(context, group)
  let groups = cgroupsOf(disk)
  while (availableMemory(node, groups, now) < 0) {
    const victim = oomVictim(node, groups, now)
    if (!victim) break
    oomKill(context, victim)
    reportUsage(context, { oomVictim: victim.name })
    groups = cgroupsOf(disk)
  }
  if (availableMemory(node, groups, now) < node.notifyBelowBytes || isShortOfPids(node, groups)) reportUsage(context)
  // A load may just have stopped growing.
  for (const group of groups) if (Object.keys(group.loads).length > 0) countMemory(context, group)
  const next = nextMemoryEvent(node, groups, now)
  if (next === undefined) context.cancel("check")
  else context.timer("check", next, { type: "resources/check" })
}

/** With cgroup v2 the kubelet sets memory.oom.group, so every process of the container is killed. */
function oomKill(context: Context, group: Cgroup): void {
  storeCgroup(context.disk, { ...group, oomKilled: true })
  const process = processIn(context.disk, group.uid, group.container)
  if (process !== undefined) context.kill(process, killedCode)
}
