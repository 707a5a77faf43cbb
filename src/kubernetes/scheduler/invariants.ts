// The scheduler's invariants, checked in strict runs only. They are about its own cache, so they hold however stale that is.
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { assert } from "../../core/base/assert.ts"
import { runPreFilters, runFilters } from "./attempt.ts"
import type { Cluster } from "./cluster.ts"
import type { Snapshot } from "./framework.ts"
import { podInfo, portsConflict, type PodInfo } from "./node-info.ts"
import { defaultProfile } from "./profile.ts"
import type { Queue } from "./queue.ts"

/** Longer queues are not scanned, because a scan after each decision would take quadratic time. */
const scannedEntriesMax = 50

const sumOf = (pods: readonly PodInfo[], field: "requests" | "weights", resource: string): number =>
  pods.reduce((sum, pod) => sum + (pod[field][resource] ?? 0), 0)

/** Sums of many petabytes are not exact in floating point. */
const isExact = (amount: number): boolean => amount <= Number.MAX_SAFE_INTEGER

/** A node's totals equal the sums over its Pods, and each Pod is counted once, on this node. */
export function checkNodeInfo({ infos, placed }: Cluster, node: string): void {
  const info = infos.get(node)
  if (!info) return
  const { pods, requested, weights, ports } = info
  assert(new Set(pods.map(({ uid }) => uid)).size === pods.length, "the scheduler counts a Pod twice", node)
  const last = pods.at(-1)
  assert(!last || placed.get(last.uid ?? "") === node, "the scheduler counts a Pod on the wrong node", node)
  for (const resource of Object.keys({ ...weights, ...last?.weights })) {
    const [requests, weight] = [sumOf(pods, "requests", resource), sumOf(pods, "weights", resource)]
    const isEqual = requests === (requested[resource] ?? 0) && weight === (weights[resource] ?? 0)
    assert(isEqual || !isExact(weight), "the scheduler's totals for a node differ from its Pods", node)
  }
  const portCount = pods.reduce((sum, pod) => sum + pod.ports.length, 0)
  assert(portCount === ports.length, "the scheduler's host ports for a node differ from its Pods", node)
}

/** A Pod that is about to be assumed fits its node, counted from the Pods there, and passes every filter. */
export function checkPlacement(snapshot: Snapshot, pod: Pod, node: string): void {
  const { name } = pod.metadata
  const info = snapshot.node(node)
  assert(info?.node, "a Pod is assumed on a node that does not exist", name)
  const { requests, ports } = podInfo(pod)
  assert(info.pods.length < (info.allocatable["pods"] ?? 0), "a Pod is assumed on a node that is full", name)
  for (const [resource, amount] of Object.entries(requests)) {
    const free = (info.allocatable[resource] ?? 0) - sumOf(info.pods, "requests", resource)
    assert(amount === 0 || amount <= free, `a Pod is assumed on a node with too little ${resource}`, name)
  }
  const hasConflict = ports.some((port) => info.ports.some((taken) => portsConflict(port, taken)))
  assert(!hasConflict, "a Pod is assumed on a node where its host port is taken", name)

  const begun = runPreFilters(defaultProfile.plugins, pod, snapshot)
  const passes =
    begun.type === "attempt" && (begun.nodes?.includes(node) ?? true) && !runFilters(begun.attempt, info, snapshot)
  assert(passes, "a Pod is assumed on a node that a filter rejects", name)
}

/** Between decisions, a pending Pod is either assumed or in exactly one of the active, backoff and unschedulable queues. */
export function checkQueue({ entries, active, backoff, unschedulable }: Queue, { assumed }: Cluster): void {
  const queuedCount = active.size + backoff.size + unschedulable.size
  assert(queuedCount <= entries.size, "the scheduler's queues hold more Pods than are pending")
  if (entries.size > scannedEntriesMax) return
  const queued = [...active.values(), ...backoff.values(), ...unschedulable.keys()]
  const distinct = new Set(queued)
  assert(distinct.size === queued.length, "a Pod is in two of the scheduler's queues")
  for (const { uid, key } of entries.values()) {
    assert(distinct.has(uid) !== assumed.has(uid), "a pending Pod must be either queued or assumed", key)
    distinct.delete(uid)
  }
  assert(distinct.size === 0, "the scheduler's queues hold a Pod that is not pending")
}
