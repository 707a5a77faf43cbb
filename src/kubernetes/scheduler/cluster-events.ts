import { equalJson, type Json } from "../../core/base/json.ts"
import type { Node } from "../../core/api/kinds/core/node.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { podRequests } from "../../core/api/rules/pod-requests.ts"
import type { ActionType, ClusterEvent, Plugin, Snapshot } from "./framework.ts"

const same = (a: unknown, b: unknown): boolean => a === b || equalJson((a ?? null) as Json, (b ?? null) as Json)

/**
 * Classifies a Node update by what changed, for matching against queueing hints. Returns an empty list for a heartbeat.
 */
export function nodeActions(before: Node, after: Node): readonly ActionType[] {
  const conditions = ({ status }: Node): unknown => (status?.conditions ?? []).map(({ type, status: is }) => [type, is])
  const found: ActionType[] = []
  if (
    Boolean(before.spec?.unschedulable) !== Boolean(after.spec?.unschedulable) ||
    !same(before.spec?.taints, after.spec?.taints)
  )
    found.push("taints")
  if (!same(before.status?.allocatable, after.status?.allocatable)) found.push("allocatable")
  if (!same(before.metadata.labels, after.metadata.labels)) found.push("node labels")
  if (!same(conditions(before), conditions(after))) found.push("node conditions")
  if (!same(before.metadata.annotations, after.metadata.annotations)) found.push("node annotations")
  return found
}

/**
 * Classifies a Pod update by what changed, for matching against queueing hints. Returns "update" if no more specific
 * type applies.
 */
export function podActions(before: Pod, after: Pod): readonly ActionType[] {
  const found: ActionType[] = []
  if (!same(before.metadata.labels, after.metadata.labels)) found.push("pod labels")
  if (shrank(before, after)) found.push("scaled down")
  if ((before.spec.schedulingGates?.length ?? 0) > 0 && (after.spec.schedulingGates?.length ?? 0) === 0)
    found.push("gates eliminated")
  if (!same(before.spec.tolerations, after.spec.tolerations)) found.push("tolerations")
  if (!same(before.status?.resourceClaimStatuses, after.status?.resourceClaimStatuses)) found.push("claims")
  return found.length > 0 ? found : ["update"]
}

function shrank(before: Pod, after: Pod): boolean {
  if (before.spec === after.spec && before.status === after.status) return false
  const [oldRequests, newRequests] = [podRequests(before, { allocated: true }), podRequests(after, { allocated: true })]
  return Object.entries(oldRequests).some(([name, amount]) => amount > (newRequests[name] ?? 0))
}

/** Whether an event may make a Pod schedulable, according to the queueing hints of the plugins that rejected it. */
export function mayHelp(
  plugins: readonly Plugin[],
  rejectedBy: readonly string[],
  pod: Pod,
  event: ClusterEvent,
  snapshot: Snapshot,
): boolean {
  if (event.on === "anything") return true
  return plugins.some((plugin) => rejectedBy.includes(plugin.name) && hintsMatch(plugin, pod, event, snapshot))
}

function hintsMatch(
  { wokenBy }: Plugin,
  pod: Pod,
  event: Exclude<ClusterEvent, { on: "anything" }>,
  snapshot: Snapshot,
): boolean {
  // A plugin without queueing hints requeues its Pods on every event.
  if (!wokenBy) return true
  return wokenBy.some((hint) => {
    if (!hint.actions.includes(event.action)) return false
    if (hint.on === "storage") return event.on === "storage"
    if (hint.on === "pods")
      return event.on === "pods" && (hint.helps?.(pod, event.before, event.after, snapshot) ?? true)
    return event.on === "nodes" && (hint.helps?.(pod, event.before, event.after, snapshot) ?? true)
  })
}
