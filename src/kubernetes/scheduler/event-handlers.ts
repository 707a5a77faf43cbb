import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { Node } from "../../core/api/kinds/core/node.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { informer, objectsOf, type Change, type Informer, type Watched } from "../client/informer.ts"
import type { Context } from "../../core/sim/types.ts"
import { schedulerRequester } from "./requester.ts"
import { forget, forgetNomination, nominate, removeNode, setNode, setPod, snapshotOf } from "./cluster.ts"
import type { ClusterEvent, Snapshot, Source } from "./framework.ts"
import { mayHelp, nodeActions, podActions } from "./cluster-events.ts"
import { defaultProfile } from "./profile.ts"
import { enqueue, removeFromQueue, refresh, requeue, type QueueRules } from "./queue.ts"
import type { SchedulerState } from "./scheduler-state.ts"
import { checkNodeInfo } from "./invariants.ts"

const { plugins, schedulerName } = defaultProfile

export const rules: QueueRules = {
  order: (waiting) => plugins.map((plugin) => plugin.queueSort?.(waiting)).find((order) => order !== undefined) ?? "",
}

const watched: Readonly<Record<"pods" | "nodes" | "csinodes" | Source, Watched>> = {
  // The field selector leaves out terminated Pods, because they use no resources.
  pods: {
    group: "",
    version: "v1",
    plural: "pods",
    namespaced: true,
    fieldSelector: "status.phase!=Succeeded,status.phase!=Failed",
  },
  nodes: { group: "", version: "v1", plural: "nodes", namespaced: false },
  services: { group: "", version: "v1", plural: "services", namespaced: true },
  replicationcontrollers: { group: "", version: "v1", plural: "replicationcontrollers", namespaced: true },
  replicasets: { group: "apps", version: "v1", plural: "replicasets", namespaced: true },
  statefulsets: { group: "apps", version: "v1", plural: "statefulsets", namespaced: true },
  namespaces: { group: "", version: "v1", plural: "namespaces", namespaced: false },
  persistentvolumeclaims: { group: "", version: "v1", plural: "persistentvolumeclaims", namespaced: true },
  persistentvolumes: { group: "", version: "v1", plural: "persistentvolumes", namespaced: false },
  storageclasses: { group: "storage.k8s.io", version: "v1", plural: "storageclasses", namespaced: false },
  csinodes: { group: "storage.k8s.io", version: "v1", plural: "csinodes", namespaced: false },
  poddisruptionbudgets: { group: "policy", version: "v1", plural: "poddisruptionbudgets", namespaced: true },
}

/** Informers for the resources that the scheduler reads, except those that the simulated API server lacks. */
export function newInformers(): Readonly<Record<string, Informer>> {
  const served = Object.entries(watched).filter(([, { group, version, plural }]) =>
    builtinRegistry.byResource(group, version, plural),
  )
  return Object.fromEntries(
    served.map(([name, what]) => [name, informer(name, what, { ...schedulerRequester, name: "shared-informers" })]),
  )
}

export function takeSnapshot({ cluster, informers }: SchedulerState): Snapshot {
  const snapshot = snapshotOf(cluster, (source) => {
    const found = informers[source]
    return found ? objectsOf<ApiObject>(found) : []
  })
  return { ...snapshot, csiNode: (name) => informers["csinodes"]?.cache.get(name) }
}

export const podOf = ({ informers }: SchedulerState, key: string): Pod | undefined =>
  informers["pods"]?.cache.get(key) as Pod | undefined

/** Applies informer changes to the cache and the queue, and requeues the Pods that they may make schedulable. */
export function onChanges(state: SchedulerState, context: Context, name: string, changes: readonly Change[]): void {
  for (const { object, before, cause } of changes) {
    context.onBehalf(cause, () => {
      if (name === "nodes") onNode(state, context, before as Node | undefined, object as Node | undefined)
      else if (name === "pods") onPod(state, context, before as Pod | undefined, object as Pod | undefined)
      else if (isStorage(name) && object)
        requeueOnEvent(state, context, { on: "storage", action: before ? "update" : "add" })
    })
  }
}

const isStorage = (name: string): boolean =>
  name.startsWith("persistentvolume") || ["storageclasses", "csinodes"].includes(name)

function onNode(state: SchedulerState, context: Context, before: Node | undefined, after: Node | undefined): void {
  if (after) setNode(state.cluster, after)
  else if (before) removeNode(state.cluster, before.metadata.name)
  if (before && after)
    for (const action of nodeActions(before, after))
      requeueOnEvent(state, context, { on: "nodes", action, before, after })
  else if (after) requeueOnEvent(state, context, { on: "nodes", action: "add", after })
  else if (before) requeueOnEvent(state, context, { on: "nodes", action: "delete", before })
}

function onPod(state: SchedulerState, context: Context, before: Pod | undefined, after: Pod | undefined): void {
  // The UID changed, so the Pod was deleted and recreated with the same name between two informer updates.
  if (before && after && before.metadata.uid !== after.metadata.uid) {
    onPod(state, context, before, undefined)
    return onPod(state, context, undefined, after)
  }
  if (after?.spec.nodeName) onBoundPod(state, context, before, after)
  else if (after) onUnboundPod(state, context, before, after)
  else if (before) onPodDeleted(state, context, before)
  if (context.strict) checkNodeInfo(state.cluster, (after ?? before)?.spec.nodeName ?? "")
}

function onBoundPod(state: SchedulerState, context: Context, before: Pod | undefined, after: Pod): void {
  const { cluster, queue } = state
  removeFromQueue(queue, after.metadata.uid ?? "")
  setPod(cluster, after)
  if (!before?.spec.nodeName) return requeueOnEvent(state, context, { on: "pods", action: "add", after })
  for (const action of podActions(before, after)) requeueOnEvent(state, context, { on: "pods", action, before, after })
}

function onUnboundPod(state: SchedulerState, context: Context, before: Pod | undefined, after: Pod): void {
  const { cluster, queue } = state
  const uid = after.metadata.uid ?? ""
  const ownNames = state.config.schedulerNames ?? [schedulerName]
  if (!ownNames.includes(after.spec.schedulerName ?? schedulerName) || cluster.assumed.has(uid)) return
  const nominated =
    after.status?.nominatedNodeName || (before?.status?.nominatedNodeName ? "" : cluster.nominations.get(uid))
  nominate(cluster, after, nominated ?? "")
  const gate = plugins.map((plugin) => plugin.preEnqueue?.(after)).find((rejection) => rejection !== undefined)
  const entry = queue.entries.get(uid)
  if (!entry) return enqueue(queue, rules, after, gate, context.now, context.cause)
  refresh(queue, rules, after)
  if (!before || gate || state.preemptions.has(uid)) return
  const snapshot = takeSnapshot(state)
  const helps = podActions(before, after).some((action) =>
    mayHelp(plugins, entry.rejectedBy, after, { on: "pods", action, before, after }, snapshot),
  )
  if (helps) requeue(queue, rules, uid, context.now, context.cause)
}

function onPodDeleted(state: SchedulerState, context: Context, before: Pod): void {
  const { cluster, queue } = state
  const uid = before.metadata.uid ?? ""
  removeFromQueue(queue, uid)
  state.preemptions.delete(uid)
  const counted = cluster.placed.has(uid) || cluster.nominations.has(uid)
  forget(cluster, uid)
  forgetNomination(cluster, uid)
  if (counted) requeueOnEvent(state, context, { on: "pods", action: "delete", before })
}

/** Requeues the unschedulable Pods that an event may make schedulable. */
export function requeueOnEvent(state: SchedulerState, context: Context, event: ClusterEvent): void {
  const { queue } = state
  if (queue.unschedulable.size === 0) return
  const snapshot = takeSnapshot(state)
  for (const uid of queue.unschedulable.keys()) {
    const entry = queue.entries.get(uid)
    const pod = entry && podOf(state, entry.key)
    if (entry && pod && !entry.gatedBy && mayHelp(plugins, entry.rejectedBy, pod, event, snapshot))
      requeue(queue, rules, uid, context.now, context.cause)
  }
}
