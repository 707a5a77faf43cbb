import { equalJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import { minutes, seconds, type Micros } from "../../../core/base/time.ts"
import type { ControllerRevision } from "../../../core/api/kinds/apps/controller-revision.ts"
import type { DaemonSet } from "../../../core/api/kinds/apps/daemon-set.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { controllerOf, keyOf } from "../../../core/api/meta.ts"
import { collectionPath, objectPath } from "../../../core/api/path.ts"
import { involving } from "../../client/event-correlation.ts"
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
  type SourceChange,
  type ControllerEvent,
  type View,
  type Write,
} from "../runtime/contract.ts"
import { claim, controllerRefTo, ownersOf, adoptersOf } from "../ownership.ts"
import { nextAvailability } from "../replicaset/pods.ts"
import { snapshot } from "../revisions.ts"
import { hashLabel, hashOf, historyOf, kind, repairWrites, outdated, type History } from "./history.ts"
import { affinityTo, tolerationsOf, eligibilityOf } from "./placement.ts"
import { stateOf, labelsOf, manage, rollingUpdateStep, statusOf, type DaemonSetState, type PodChanges } from "./pods.ts"
import { checkDaemonSetWrites } from "./invariants.ts"

/** The maximum number of Pods to create, and also to delete, in one reconcile. */
const burst = 250
const backoffFirst = seconds(1)
const backoffMax = minutes(15)

/** By node: when a failed Pod was last deleted, and the back-off before the next deletion. */
type Failures = Readonly<Record<string, { readonly at: Micros; readonly wait: Micros }>>

/**
 * The DaemonSet controller: runs a Pod on every eligible node, and stores its templates as ControllerRevisions. A
 * template change is rolled out within maxSurge and maxUnavailable, or with OnDelete as old Pods are deleted. A
 * DaemonSet is reconciled when it, its Pods, its revisions or an orphan that it selects changes, and when a new Node or
 * a change of a Node's labels or taints affects where it should run. Deleting a Node triggers no reconcile, but the
 * deletion of the Node's Pods does.
 */
export const daemonSet: Controller = {
  name: "daemonset",
  account: "daemon-set-controller",
  qps: 20,
  burst: 30,
  workers: 2,
  watches: ["daemonSets", "pods", "nodes", "controllerRevisions"],
  wakes(seen, view) {
    if (seen.source === "daemonSets") return [seen.key]
    if (seen.source === "nodes") return keysForNode(seen, view)
    // Upstream's addHistory only logs a new revision that already has a controller.
    if (seen.source === "controllerRevisions" && seen.object && !seen.before && controllerOf(seen.object)) return []
    return [
      ...ownersOf("daemonSets", kind.kind, view, seen.before, seen.object),
      ...adoptersOf("daemonSets", view, seen.object, seen.before),
    ]
  },
  checkWrites: checkDaemonSetWrites,
  reconcile(key, view) {
    const set = view.get<DaemonSet>("daemonSets", key)
    if (!set) return { ...settled, remember: { [key]: null, [namespaceTerminatingKey(key)]: null } }
    if (set.metadata.deletionTimestamp !== undefined) return settled
    const revisions = claim<ControllerRevision>(set, view, { source: "controllerRevisions", of: kind })
    const pods = claim<Pod>(set, view, { source: "pods", of: kind })
    const claimed = [...revisions.changes, ...pods.changes]
    if (claimed.length > 0) return write(set, "daemonset/claim", claimed, { objects: claimed.length })
    const history = historyOf(set, revisions.mine)
    const repairs = repairWrites(history, pods.mine)
    if (repairs.length > 0) return write(set, "daemonset/revision", repairs)
    return history.current
      ? step(
          set,
          history,
          stateOf(set, hashOf(history.current), view.list<Node>("nodes"), pods.mine, view.instant),
          pods.mine,
          view,
        )
      : createRevision(set, history, view)
  },
}

export const ignoresChange = (before: Node, node: Node): boolean => equalJson(facts(before), facts(node))
const facts = ({ metadata, spec }: Node): Json => [metadata.labels ?? {}, spec?.taints ?? []]

function keysForNode({ key, object, before }: SourceChange, view: View): readonly string[] {
  if (!object || (before && ignoresChange(before as Node, object as Node))) return []
  const owners = new Set(view.by<Pod>("pods", "node", key).flatMap((pod) => controllerOf(pod)?.uid ?? []))
  return view.list<DaemonSet>("daemonSets").flatMap((set) => {
    const { shouldRun, mayStay } = eligibilityOf(object as Node, set)
    const exists = owners.has(set.metadata.uid ?? "")
    return (shouldRun && !exists) || (!mayStay && exists) || (exists && (set.status?.numberMisscheduled ?? 0) > 0)
      ? [keyOf(set)]
      : []
  })
}

/** Creates a ControllerRevision for the current template, before any Pod uses it. */
function createRevision(set: DaemonSet, { old }: History, view: View): Plan {
  const post = snapshot(
    set,
    kind,
    hashLabel,
    old,
    (name) => view.get("controllerRevisions", `${set.metadata.namespace}/${name}`) !== undefined,
  )
  if (post !== "collision") return write(set, "daemonset/new-template", [post])
  return write(set, "daemonset/collision", [
    statusWrite(set, {
      ...statusOf(stateOf(set, "", [], [], view.instant)),
      ...set.status,
      collisionCount: (set.status?.collisionCount ?? 0) + 1,
    }),
  ])
}

function step(set: DaemonSet, history: History, state: DaemonSetState, pods: readonly Pod[], view: View): Plan {
  const failures = view.memory<Failures>(keyOf(set)) ?? {}
  const backoffUntil = (node: string): Micros | undefined => {
    const until = ((failures[node]?.at ?? 0) + (failures[node]?.wait ?? 0)) as Micros
    return until > view.now ? until : undefined
  }
  const missing = manage(state, backoffUntil)
  const managed = view.memory(namespaceTerminatingKey(keyOf(set))) === true ? { ...missing, create: [] } : missing
  if (count(managed) > 0) return applyChanges(set, "daemonset/nodes", managed, state, { failures, view })
  const rolled =
    set.spec?.updateStrategy?.type === "RollingUpdate" ? rollingUpdateStep(state) : { create: [], remove: [] }
  if (count(rolled) > 0) return applyChanges(set, "daemonset/roll-out", rolled, state, { failures, view })
  const stale = outdated(set, history.old, pods)
  if (stale.length > 0) return write(set, "daemonset/history", stale)
  const status = statusOf(state)
  if (!equalJson(status, set.status ?? {}))
    return write(set, "daemonset/status", [statusWrite(set, status)], {
      wanted: status.desiredNumberScheduled,
      ready: status.numberReady,
    })
  return waitForNextSync(set, state, pods, backoffUntil, view)
}

const count = ({ create, remove }: PodChanges): number => create.length + remove.length

/** Waits until a ready Pod becomes available or a failed Pod's back-off ends. */
function waitForNextSync(
  set: DaemonSet,
  state: DaemonSetState,
  pods: readonly Pod[],
  backoffUntil: (node: string) => Micros | undefined,
  view: View,
): Plan {
  const available = nextAvailability(pods, set.spec?.minReadySeconds ?? 0, view.instant)
  const failed = [...state.byNode].flatMap(([node, list]) =>
    list.some(({ status }) => status.phase === "Failed") ? (backoffUntil(node) ?? []) : [],
  )
  const times = [...failed, ...(available === undefined ? [] : [(view.now + available - view.instant) as Micros])]
  return times.length === 0
    ? settled
    : {
        type: "wait",
        until: Math.min(...times) as Micros,
        why: failed.length > 0 ? "daemonset/failed-pods" : "daemonset/min-ready-seconds",
        about: { seconds: set.spec?.minReadySeconds ?? 0 },
        read: [readOf(set)],
      }
}

/**
 * Creates and deletes Pods. The status is updated by a later reconcile, once the cache shows these changes, or right
 * away if a request is refused.
 */
function applyChanges(
  set: DaemonSet,
  say: string,
  { create, remove }: PodChanges,
  state: DaemonSetState,
  { failures, view }: { readonly failures: Failures; readonly view: View },
): Plan {
  const created = create.slice(0, burst).map((node) => creation(set, node, state.hash))
  const deleted = remove.slice(0, burst).map((pod) => deletion(set, pod))
  const ended = remove.slice(0, burst).filter(({ status }) => status.phase === "Failed" || status.phase === "Succeeded")
  const failed = ended.filter(({ status }) => status.phase === "Failed").map(({ spec }) => spec.nodeName ?? "")
  const waits = Object.fromEntries(
    failed.map((node) => [node, { at: view.now, wait: nextWait(failures[node], view.now) }]),
  )
  const because = {
    say,
    about: {
      name: set.metadata.name,
      nodes: create.slice(0, 5).join(", "),
      made: create.length,
      pods: listNames(remove),
      removed: remove.length,
    },
    read: [set, ...remove, ...state.nodes.filter(({ metadata }) => create.includes(metadata.name))]
      .slice(0, readMax)
      .map(readOf),
  }
  return {
    type: "write",
    writes: [...created, ...deleted],
    ...(created.length > 0 ? { slowStart: true } : {}),
    otherwise: statusWrite(set, statusOf(state)),
    because,
    events: ended.map((pod) => endedPodEvent(set, pod)),
    remember: { [keyOf(set)]: { ...failures, ...waits } },
  }
}

function nextWait(known: Failures[string] | undefined, now: Micros): Micros {
  // The back-off resets after twice its maximum without a failure.
  if (!known || now - known.at > 2 * backoffMax) return backoffFirst
  return Math.min(backoffMax, known.wait * 2) as Micros
}

function creation(set: DaemonSet, node: string, hash: string): Write {
  const { namespace = "", name } = set.metadata
  const { metadata: { annotations, finalizers } = {}, spec } = set.spec?.template ?? {}
  const body: JsonObject = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      generateName: `${name}-`,
      namespace,
      labels: labelsOf(set, hash),
      ...(annotations ? { annotations } : {}),
      ...(finalizers ? { finalizers } : {}),
      ownerReferences: [{ ...controllerRefTo(kind, set) }],
    },
    spec: { ...spec, tolerations: tolerationsOf(spec), affinity: affinityTo(node, spec?.affinity) },
  }
  return {
    method: "POST",
    path: collectionPath(sources.pods, namespace),
    body,
    sees: { source: "pods" },
    done: newEvent(set, "Normal", "SuccessfulCreate", "Created pod: {name}"),
    refused: newEvent(set, "Warning", "FailedCreate", `Error creating: ${serverMessagePlaceholder}`),
  }
}

function deletion(set: DaemonSet, { metadata: { namespace, name } }: Pod): Write {
  return {
    method: "DELETE",
    path: objectPath(sources.pods, namespace, name),
    sees: { source: "pods", key: `${namespace}/${name}` },
    done: newEvent(set, "Normal", "SuccessfulDelete", `Deleted pod: ${name}`),
    refused: newEvent(set, "Warning", "FailedDelete", `Error deleting: ${serverMessagePlaceholder}`),
  }
}

function endedPodEvent(set: DaemonSet, { metadata: { namespace, name }, spec, status }: Pod): ControllerEvent {
  const [type, reason, what, aim] =
    status.phase === "Failed"
      ? (["Warning", "FailedDaemonPod", "failed", "kill"] as const)
      : (["Normal", "SucceededDaemonPod", "succeeded", "delete"] as const)
  return newEvent(
    set,
    type,
    reason,
    `Found ${what} daemon pod ${namespace}/${name} on node ${spec.nodeName}, will try to ${aim} it`,
  )
}

function statusWrite(set: DaemonSet, status: NonNullable<DaemonSet["status"]>): Write {
  const { namespace, name } = set.metadata
  return {
    method: "PUT",
    path: objectPath(sources.daemonSets, namespace, name, "status"),
    body: { ...set, status },
    sees: { source: "daemonSets" },
  }
}

const write = (
  set: DaemonSet,
  say: string,
  writes: readonly Write[],
  about: JsonObject = {},
): Plan & { type: "write" } => ({
  type: "write",
  writes,
  because: { say, about: { name: set.metadata.name, ...about }, read: [readOf(set)] },
})

function newEvent(set: DaemonSet, type: "Normal" | "Warning", reason: string, message: string): ControllerEvent {
  return {
    component: "daemonset-controller",
    draft: { involved: involving(kind, set.metadata), type, reason, message },
  }
}
