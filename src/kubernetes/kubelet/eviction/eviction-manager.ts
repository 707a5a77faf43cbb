// Node-pressure eviction. The real manager measures every 10 s; this one does so, on the same grid, only after the kernel
// has reported a change and while a threshold is met. Upstream: pkg/kubelet/eviction.
import { formatQuantity, milliValue, quantityOf, wholeValue } from "../../../core/base/quantity.ts"
import { minutes, nextOnGrid, seconds, type Micros } from "../../../core/base/time.ts"
import { involving } from "../../client/event-correlation.ts"
import {
  nodeResourcesOf,
  storeNodeResources,
  type NodeResources,
} from "../../../machine/containers/resources/cgroups.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import { recordEvent, type KubeletState } from "../kubelet-state.ts"
import { isCritical } from "../lifecycle/pod-admission.ts"
import type { KubeletConfig, Pressure } from "../node-status/node-status.ts"
import { scheduleStatusCheck } from "../node-status/status-loop.ts"
import { terminatePod } from "../pleg/pleg.ts"
import { explain } from "../pod-workers/evidence.ts"
import { putWorker, type Eviction, type Worker } from "../pod-workers/state.ts"
import { emptyDirUsage, observe, usageOf } from "./observations.ts"
import {
  binary,
  evictionMessage,
  rankForEviction,
  storageViolation,
  type Shortage,
  type StarvedResource,
} from "./policy.ts"
import { parseDuration } from "../../../core/base/duration.ts"
import { derived } from "../../../core/base/memo.ts"
import { pidCapacity } from "../../../machine/containers/resources/pids.ts"
import { isMet, isPastGracePeriod, parseThresholds, resourceOf, valueOf, type Threshold } from "./thresholds.ts"
import { watchMemory } from "../../../machine/containers/resources/accounting.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    evictionManager: { readonly type: typeof syncTimer }
  }
}

const monitoringPeriod = seconds(10)
const defaultTransitionPeriod = minutes(5)
const syncTimer = "eviction/sync"

const pressureOf: Readonly<Record<StarvedResource, Pressure>> = {
  memory: "MemoryPressure",
  "ephemeral-storage": "DiskPressure",
  pids: "PIDPressure",
}

/** A kubelet whose thresholds are invalid does not start. */
const thresholdsOf = derived(({ eviction = {} }: KubeletConfig): readonly Threshold[] => {
  const parsed = parseThresholds(eviction)
  return parsed.ok ? parsed.value : []
})

/** A threshold that is met. It is due once its grace period has passed. */
interface Finding extends Shortage {
  readonly isDue: boolean
  readonly isSoft: boolean
}

/** Sets up the node's cgroups. After a restart, the kubelet checks for changes that it missed. */
export function startEvictionManager(state: KubeletState, context: Context): void {
  const { disk, boots } = context
  const { cpu, memory, ephemeralStorage } = state.config.size
  const before = nodeResourcesOf(disk)
  const memoryBytes = wholeValue(memory)
  const highest = (resource: StarvedResource, capacity: number): number =>
    Math.max(
      0,
      ...thresholdsOf(state.config).flatMap(({ signal, value }) =>
        resourceOf.get(signal) === resource ? [valueOf(value, capacity)] : [],
      ),
    )
  storeNodeResources(disk, {
    cpuMilli: milliValue(cpu),
    memoryBytes,
    diskBytes: wholeValue(ephemeralStorage),
    notifyBelowBytes: highest("memory", memoryBytes),
    notifyBelowPids: highest("pids", pidCapacity({ memoryBytes })),
    fills: before?.boots === boots ? before.fills : {},
    boots,
  })
  if (before || state.config.eviction) syncAfter(state, context, (context.now + seconds(1)) as Micros)
  // The monitor's timer for growing memory was set for the previous thresholds.
  if (before) watchMemory(context)
}

/** Handles an event for the eviction manager. Returns false for any other event. */
export function onEvictionBody(state: KubeletState, context: Context, body: Body): boolean {
  if (body.type === syncTimer) synchronize(state, context)
  else if (body.type === "usage/changed") {
    const victim = body.oomVictim
    if (victim !== undefined)
      warnOfNode(state, context, "SystemOOM", `System OOM encountered, victim process: ${victim}`)
    syncAfter(state, context, context.now)
  } else return false
  return true
}

function syncAfter({ pods }: KubeletState, context: Context, after: Micros): void {
  const at = nextOnGrid(pods.workOrigin, monitoringPeriod, after)
  if (at < (context.armed(syncTimer) ?? Infinity)) context.timer(syncTimer, at, { type: syncTimer })
}

function synchronize(state: KubeletState, context: Context): void {
  const node = nodeResourcesOf(context.disk)
  if (!node) return
  const shortages = checkThresholds(state, context, node)
  updatePressures(state, context, shortages)
  const workers = state.pods.workers.values()
  const candidates = workers.filter(({ stage, pod }) => stage === "sync" && !isCritical(pod))
  const evictedForLimits = candidates.filter((worker) => enforceStorageLimits(state, context, worker)).length > 0
  if (shortages.length > 0) syncAfter(state, context, context.now)
  const shortage = shortages.find(({ isDue }) => isDue)
  if (!shortage) return
  // One Pod at a time: what an earlier eviction frees may be enough.
  if (evictedForLimits || workers.some(({ eviction, stage }) => eviction && stage !== "over")) return
  warnOfNode(state, context, "EvictionThresholdMet", `Attempting to reclaim ${shortage.resource}`)
  const usages = candidates.map(({ pod }) => usageOf(context, pod, shortage.resource))
  const [victim] = rankForEviction(usages, shortage.resource)
  const worker = candidates.find(({ pod }) => pod === victim?.pod)
  if (!victim || !worker) return
  const { evictionMaxPodGracePeriod = 0 } = state.config.eviction ?? {}
  const graceSeconds = shortage.isSoft
    ? Math.min(evictionMaxPodGracePeriod, victim.pod.spec.terminationGracePeriodSeconds ?? Infinity)
    : 0
  evict(state, context, worker, {
    message: evictionMessage(victim, shortage.resource, shortage),
    isDisruption: true,
    graceSeconds,
  })
}

/** Finds the thresholds that are met, and records when each was first met. */
function checkThresholds(state: KubeletState, context: Context, node: NodeResources): readonly Finding[] {
  const observations = observe(context, node)
  const metSince: Record<number, Micros> = {}
  const findings = thresholdsOf(state.config).flatMap((threshold, index): readonly Finding[] => {
    const resource = resourceOf.get(threshold.signal)
    const before = state.thresholdsMetSince[index]
    const isDue = isPastGracePeriod(threshold, before ?? context.now, context.now)
    if (!resource || !isMet(threshold, observations[resource], before !== undefined && isDue)) return []
    metSince[index] = before ?? context.now
    const { value, graceMicros } = threshold
    const { available, capacity } = observations[resource]
    return [
      {
        resource,
        threshold: "quantity" in value ? value.quantity : binary(valueOf(value, capacity)),
        available: resource === "pids" ? formatQuantity(quantityOf(available, "DecimalSI")) : binary(available),
        isDue,
        isSoft: graceMicros > 0,
      },
    ]
  })
  state.thresholdsMetSince = Object.freeze(metSince)
  return findings
}

function updatePressures(state: KubeletState, context: Context, shortages: readonly Shortage[]): void {
  // How long a pressure condition stays true after its threshold is no longer met.
  const transitionPeriod =
    parseDuration(state.config.eviction?.evictionPressureTransitionPeriod ?? "") || defaultTransitionPeriod
  const observed = shortages.map(({ resource }) => [pressureOf[resource], context.now] as const)
  const lasting = Object.entries({ ...state.pressures, ...Object.fromEntries(observed) }).filter(
    ([, at]) => context.now - at < transitionPeriod,
  )
  const changed = lasting.map(([name]) => name).join() !== Object.keys(state.pressures).join()
  state.pressures = Object.freeze(Object.fromEntries(lasting))
  if (changed) scheduleStatusCheck(state, context)
  for (const [, at] of lasting) syncAfter(state, context, (at + transitionPeriod - 1) as Micros)
}

function enforceStorageLimits(state: KubeletState, context: Context, worker: Worker): boolean {
  const { pod } = worker
  const message = storageViolation(usageOf(context, pod, "ephemeral-storage"), emptyDirUsage(context, pod))
  if (message !== undefined) evict(state, context, worker, { message, isDisruption: false })
  return message !== undefined
}

function evict(state: KubeletState, context: Context, worker: Worker, eviction: Eviction): void {
  const { pod } = worker
  const { message } = eviction
  explain(context, pod, "kubelet/evicted", { message: message.trim() })
  const involved = involving({ apiVersion: "v1", kind: "Pod" }, pod.metadata)
  recordEvent(state, context, { involved, type: "Warning", reason: "Evicted", message })
  terminatePod(state, context, putWorker(state.pods, worker, { eviction: Object.freeze(eviction) }))
}

function warnOfNode(state: KubeletState, context: Context, reason: string, message: string): void {
  const involved = { apiVersion: "v1", kind: "Node", name: context.hostName }
  recordEvent(state, context, { involved, type: "Warning", reason, message })
}
