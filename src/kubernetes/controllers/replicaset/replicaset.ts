import type { JsonObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ReplicaSet } from "../../../core/api/kinds/apps/replica-set.ts"
import { controllerOf } from "../../../core/api/meta.ts"
import { collectionPath, objectPath } from "../../../core/api/path.ts"
import { involving, type EventDraft } from "../../client/event-correlation.ts"
import {
  namespaceTerminatingKey,
  listNames,
  readMax,
  readOf,
  serverMessagePlaceholder,
  settled,
  sources,
  type Controller,
  type Plan,
  type Source,
  type ControllerEvent,
  type View,
  type Write,
} from "../runtime/contract.ts"
import { claim, controllerRefTo, ownersOf, adoptersOf, type ControllerKind } from "../ownership.ts"
import { filtersOf } from "./filters.ts"
import { byDeletionOrder, isActive, nextAvailability, type Ranked } from "./pods.ts"
import { isCurrent, statusOf, type Status } from "./status.ts"
import { checkReplicaSetWrites } from "./invariants.ts"

/** The kind that a controller instance manages, its informer, and its service account. */
interface OwnerKind {
  readonly kind: ControllerKind
  readonly source: Source
  readonly account: string
}

const replicaSetKind: OwnerKind = {
  kind: { apiVersion: "apps/v1", kind: "ReplicaSet" },
  source: "replicaSets",
  account: "replicaset-controller",
}
const replicationControllerKind: OwnerKind = {
  kind: { apiVersion: "v1", kind: "ReplicationController" },
  source: "replicationControllers",
  account: "replication-controller",
}

const ownerKindOf = ({ kind }: ReplicaSet): OwnerKind =>
  kind === replicationControllerKind.kind.kind ? replicationControllerKind : replicaSetKind

/** The maximum number of Pods to create or delete in one reconcile. */
const burst = 500

/**
 * The ReplicaSet controller: maintains the desired number of Pods, adopts matching orphans, and releases Pods that no
 * longer match. A ReplicaSet is reconciled when it, its Pods or an orphaned Pod that it selects changes.
 */
export const replicaSet: Controller = controllerOver("replicaset", replicaSetKind)
/** A second instance of the same controller manages the legacy ReplicationControllers. */
export const replicationController: Controller = controllerOver("replicationcontroller", replicationControllerKind)

function controllerOver(name: string, { kind, source: own, account }: OwnerKind): Controller {
  return {
    name,
    account,
    qps: 20,
    burst: 30,
    workers: 5,
    watches: [own, "pods"],
    wakes({ source, key, object, before }, view) {
      if (source === own) return [key]
      return [...ownersOf(own, kind.kind, view, before, object), ...adoptersOf(own, view, object, before)]
    },
    checkWrites: checkReplicaSetWrites(own),
    reconcile: (key, view) => reconcile(key, view, own),
  }
}

function reconcile(key: string, view: View, source: Source): Plan {
  const set = view.get<ReplicaSet>(source, key)
  if (!set) return { ...settled, remember: { [namespaceTerminatingKey(key)]: null } }
  const { mine, changes } = claim<Pod>(set, view, {
    source: "pods",
    of: ownerKindOf(set).kind,
    ignore: (pod) => !isActive(pod),
  })
  if (changes.length > 0)
    return {
      type: "write",
      writes: changes,
      because: {
        say: "replicaset/claim",
        about: { name: set.metadata.name, pods: changes.length },
        read: [readOf(set)],
      },
    }
  const active = filtersOf(set).active(mine)
  const status = (failure?: { readonly message: string }): Status =>
    statusOf(set, active, filtersOf(set).terminating(mine), view.instant, failure)
  const next = status()
  const last = isCurrent(set, next) ? {} : { afterwards: statusWrite(set, next) }
  const surplus = active.length - (set.spec?.replicas ?? 1)
  // Stop creating Pods once a terminating namespace has rejected one. Upstream has the same effect, because it keeps
  // expecting the rejected Pod for five minutes.
  const isCreateBlocked = surplus < 0 && view.memory(namespaceTerminatingKey(key)) === true
  if (surplus !== 0 && !isCreateBlocked && set.metadata.deletionTimestamp === undefined) {
    const otherwise = { otherwise: statusWrite(set, status({ message: serverMessagePlaceholder })) }
    return { ...(surplus < 0 ? grow(set, active) : shrink(set, active, surplus, view)), ...last, ...otherwise }
  }
  if (last.afterwards)
    return {
      type: "write",
      writes: [last.afterwards],
      because: {
        say: "replicaset/status",
        about: {
          name: set.metadata.name,
          present: next.replicas,
          ready: next.readyReplicas ?? 0,
          available: next.availableReplicas ?? 0,
        },
        read: [set, ...active.slice(0, readMax)].map(readOf),
      },
    }
  return awaitAvailability(set, active, view)
}

function grow(set: ReplicaSet, active: readonly Pod[]): Plan & { type: "write" } {
  const missing = (set.spec?.replicas ?? 1) - active.length
  const write: Write = {
    method: "POST",
    path: collectionPath(sources.pods, set.metadata.namespace),
    body: podOf(set),
    sees: { source: "pods" },
    done: newEvent(set, "Normal", "SuccessfulCreate", "Created pod: {name}"),
    refused: newEvent(set, "Warning", "FailedCreate", `Error creating: ${serverMessagePlaceholder}`),
  }
  const writes = Array.from({ length: Math.min(missing, burst) }, () => write)
  return {
    type: "write",
    slowStart: true,
    writes,
    because: {
      say: "replicaset/too-few",
      about: { name: set.metadata.name, wanted: set.spec?.replicas ?? 1, present: active.length, missing },
      read: [set, ...active.slice(0, readMax)].map(readOf),
    },
  }
}

/** A Pod from the template. The API server generates its name. */
function podOf(set: ReplicaSet): JsonObject {
  const { metadata: { labels, annotations, finalizers } = {}, spec } = set.spec?.template ?? {}
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      generateName: `${set.metadata.name}-`,
      namespace: set.metadata.namespace ?? "",
      ...(labels ? { labels } : {}),
      ...(annotations ? { annotations } : {}),
      ...(finalizers ? { finalizers } : {}),
      ownerReferences: [{ ...controllerRefTo(ownerKindOf(set).kind, set) }],
    },
    spec: spec ?? {},
  }
}

function shrink(set: ReplicaSet, active: readonly Pod[], surplus: number, view: View): Plan & { type: "write" } {
  const victims = podsToDelete(active, relatedPods(set, active, view), Math.min(surplus, burst), view)
  const writes = victims.map(({ metadata: { name } }): Write => ({
    method: "DELETE",
    path: objectPath(sources.pods, set.metadata.namespace, name),
    sees: { source: "pods" },
    done: newEvent(set, "Normal", "SuccessfulDelete", `Deleted pod: ${name}`),
    refused: newEvent(set, "Warning", "FailedDelete", `Error deleting: ${serverMessagePlaceholder}`),
  }))
  return {
    type: "write",
    writes,
    because: {
      say: "replicaset/too-many",
      about: {
        name: set.metadata.name,
        wanted: set.spec?.replicas ?? 1,
        present: active.length,
        surplus,
        victims: listNames(victims),
      },
      read: [set, ...victims.slice(0, readMax)].map(readOf),
    },
  }
}

/** Picks `count` of `pods` to delete, in the scale-down order. `related` is used to prefer Pods on crowded nodes. */
export function podsToDelete(
  pods: readonly Pod[],
  related: readonly Pod[],
  count: number,
  { instant }: Pick<View, "instant">,
): readonly Pod[] {
  if (count >= pods.length) return pods.slice(0, count)
  const podsPerNode = new Map<string, number>()
  for (const { spec } of related)
    podsPerNode.set(spec?.nodeName ?? "", (podsPerNode.get(spec?.nodeName ?? "") ?? 0) + 1)
  const ranked = pods.map((pod): Ranked => ({ pod, rank: podsPerNode.get(pod.spec?.nodeName ?? "") ?? 0 }))
  return ranked
    .toSorted(byDeletionOrder(instant))
    .slice(0, count)
    .map(({ pod }) => pod)
}

/**
 * The active Pods of all ReplicaSets that have the same owner as `set`, or only its own if it has no owner. Scaling
 * down prefers Pods on nodes that have many of these, whether from old or new ReplicaSets.
 */
function relatedPods(set: ReplicaSet, active: readonly Pod[], view: View): readonly Pod[] {
  const owner = controllerOf(set)
  if (!owner) return active
  const siblings = view
    .by<ReplicaSet>(ownerKindOf(set).source, "owner", owner.uid)
    .filter((each) => controllerOf(each)?.uid === owner.uid)
  return siblings.flatMap(({ metadata: { uid = "" } }) =>
    view.by<Pod>("pods", "owner", uid).filter((pod) => controllerOf(pod)?.uid === uid && isActive(pod)),
  )
}

function statusWrite(set: ReplicaSet, status: Status): Write {
  const { namespace, name } = set.metadata
  const { source } = ownerKindOf(set)
  return {
    method: "PUT",
    path: objectPath(sources[source], namespace, name, "status"),
    body: { ...set, status },
    sees: { source },
  }
}

/** Requeues when a ready Pod becomes available, since no watch event marks that. */
function awaitAvailability(set: ReplicaSet, active: readonly Pod[], view: View): Plan {
  const next = nextAvailability(active, set.spec?.minReadySeconds ?? 0, view.instant)
  if (next === undefined) return settled
  return {
    type: "wait",
    until: (view.now + next - view.instant) as Micros,
    why: "replicaset/min-ready-seconds",
    about: { seconds: set.spec?.minReadySeconds ?? 0 },
    read: [readOf(set)],
  }
}

function newEvent(set: ReplicaSet, type: EventDraft["type"], reason: string, message: string): ControllerEvent {
  const { kind, account } = ownerKindOf(set)
  return { component: account, draft: { involved: involving(kind, set.metadata), type, reason, message } }
}
