import { seconds, type Micros } from "../../../core/base/time.ts"
import { formatTime } from "../../../core/base/instant.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { objectPath } from "../../../core/api/path.ts"
import { conditionIn } from "../conditions.ts"
import {
  readOf,
  settled,
  sources,
  type Controller,
  type Plan,
  type SourceChange,
  type View,
  type Write,
} from "../runtime/contract.ts"

/**
 * `period` is the interval between collections. `quarantine` is how long a node must be missing before its Pods are
 * deleted.
 */
const period = seconds(20)
const quarantine = seconds(40)
/** kube-controller-manager's --terminated-pod-gc-threshold. */
const terminatedMax = 12_500

const outOfService = "node.kubernetes.io/out-of-service"

/** When the quarantine of a missing node ends. */
interface Missing {
  readonly until: Micros
}

/**
 * The Pod garbage collector: every 20 s, deletes Pods that no kubelet will clean up. These are Pods whose node is gone,
 * terminating Pods that are unbound or on an out-of-service node, and the oldest terminated Pods over a threshold.
 * A work queue key is a Pod's key, "node/NAME" or {@link allTerminated}. Keys are queued when a Pod starts terminating,
 * terminates or is bound to a missing node, and when a Node is added or deleted or changes its readiness or
 * out-of-service taint.
 */
export const podGarbageCollector: Controller = {
  name: "pod-garbage-collector",
  account: "pod-garbage-collector",
  qps: 20,
  burst: 30,
  workers: 1,
  watches: ["pods", "nodes"],
  wakes: (seen, view) => (seen.source === "nodes" ? keysForNode(seen, view) : keysForPod(seen, view)),
  reconcile(key, view) {
    if (key === allTerminated) return collectTerminated(view)
    return key.startsWith(nodePrefix) ? reconcileNode(key, view) : reconcilePod(key, view)
  },
}

const allTerminated = "terminated"
const nodePrefix = "node/"
const nodeKey = (name: string): string => nodePrefix + name

function keysForNode({ key, object, before }: SourceChange, view: View): readonly string[] {
  if (!object) return [nodeKey(key)]
  const facts = (node: Node | undefined): string => (node ? `${isReady(node)} ${isOutOfService(node)}` : "")
  const [now, old] = [object as Node, before as Node | undefined]
  if (facts(now) === facts(old)) return []
  return [nodeKey(key), ...(isOutOfService(now) ? view.by<Pod>("pods", "node", key).map(podKey) : [])]
}

function keysForPod({ key, object, before }: SourceChange, view: View): readonly string[] {
  const [pod, old] = [object as Pod | undefined, before as Pod | undefined]
  if (!pod) return []
  const keys: string[] = []
  const { nodeName } = pod.spec
  if (nodeName && !view.get("nodes", nodeName) && !old?.spec.nodeName) keys.push(nodeKey(nodeName))
  if (pod.metadata.deletionTimestamp !== undefined && old?.metadata.deletionTimestamp === undefined) keys.push(key)
  if (hasEnded(pod) && !(old && hasEnded(old)) && view.count("pods") > terminatedMax) keys.push(allTerminated)
  return keys
}

const podKey = ({ metadata }: Pod): string => `${metadata.namespace}/${metadata.name}`
const hasEnded = ({ status }: Pod): boolean => status.phase === "Succeeded" || status.phase === "Failed"
const isReady = ({ status }: Node): boolean => conditionIn(status?.conditions, "Ready")?.status === "True"
const isOutOfService = (node: Node): boolean =>
  !isReady(node) && node.spec?.taints?.some((taint) => taint.key === outOfService) === true

/** The next tick of the collection period, or now if this is one. */
function nextTick({ now, beganAt }: View): Micros {
  const since = now - beganAt
  return (beganAt + Math.ceil(since / period) * period) as Micros
}

/** A node found missing has 40 s to come back before its Pods are deleted. */
function reconcileNode(key: string, view: View): Plan {
  const name = key.slice(nodePrefix.length)
  const pods = view.by<Pod>("pods", "node", name)
  if (view.get("nodes", name) || pods.length === 0) return { ...settled, remember: { [key]: null } }
  const read = pods.map(readOf)
  const tick = nextTick(view)
  if (tick > view.now)
    return { type: "wait", until: tick, why: "pod-garbage-collector/next-look", about: { until: tick }, read }
  const missing = view.memory<Missing>(key) ?? { until: (view.now + quarantine) as Micros }
  const remember = { [key]: missing }
  if (view.now < missing.until)
    return {
      type: "wait",
      until: (view.now + period) as Micros,
      why: "pod-garbage-collector/node-missing",
      about: { node: name, until: missing.until },
      read,
      remember,
    }
  return { ...settled, wake: pods.map(podKey), remember }
}

function reconcilePod(key: string, view: View): Plan {
  const pod = view.get<Pod>("pods", key)
  if (!pod) return settled
  const { nodeName = "" } = pod.spec
  const node = view.get<Node>("nodes", nodeName)
  const missing = view.memory<Missing>(nodeKey(nodeName))
  if (nodeName && !node && missing && missing.until <= view.now)
    return forceDelete(pod, "pod-garbage-collector/orphaned", view, "PodGC: node no longer exists")
  if (view.memory(allTerminated) !== undefined && hasEnded(pod) && surplus(view).includes(pod))
    return forceDelete(pod, "pod-garbage-collector/too-many-ended", view)
  if (pod.metadata.deletionTimestamp === undefined) return settled
  if (nodeName && !(node && isOutOfService(node))) return settled
  const tick = nextTick(view)
  const say = nodeName ? "pod-garbage-collector/out-of-service" : "pod-garbage-collector/never-bound"
  return tick > view.now
    ? { type: "wait", until: tick, why: "pod-garbage-collector/next-look", about: { until: tick }, read: [readOf(pod)] }
    : forceDelete(pod, say, view)
}

/** On each tick, queues the terminated Pods over the threshold for deletion. */
function collectTerminated(view: View): Plan {
  const pods = surplus(view)
  if (pods.length === 0) return { ...settled, remember: { [allTerminated]: null } }
  const tick = nextTick(view)
  if (tick > view.now)
    return { type: "wait", until: tick, why: "pod-garbage-collector/next-look", about: { until: tick }, read: [] }
  return { ...settled, wake: pods.map(podKey), remember: { [allTerminated]: true } }
}

const surplus = (view: View): readonly Pod[] => excess(view.list<Pod>("pods"), terminatedMax)

/** The terminated Pods beyond `max`: evicted ones first, then the oldest. */
export function excess(pods: readonly Pod[], max: number): readonly Pod[] {
  const ended = pods.filter(({ status }) => !["Pending", "Running", "Unknown"].includes(status.phase ?? ""))
  const order = ({ metadata, status }: Pod): string =>
    `${status.phase === "Failed" && status.reason === "Evicted" ? 0 : 1} ${metadata.creationTimestamp ?? ""} ${metadata.name}`
  return ended.toSorted((a, b) => (order(a) < order(b) ? -1 : 1)).slice(0, Math.max(0, ended.length - max))
}

/**
 * Deletes a Pod with no grace period. If the Pod has not terminated, it is first marked as Failed, since no kubelet
 * will do that.
 */
function forceDelete(pod: Pod, say: string, view: View, message?: string): Plan {
  const { namespace, name, uid = "", generation } = pod.metadata
  const path = objectPath(sources.pods, namespace, name)
  const remove: Write = {
    method: "DELETE",
    path,
    body: { kind: "DeleteOptions", apiVersion: "v1", gracePeriodSeconds: 0, preconditions: { uid } },
    sees: { source: "pods", key: podKey(pod) },
  }
  const because = {
    say,
    about: { namespace: namespace ?? "", name, node: pod.spec.nodeName ?? "", seconds: quarantine / 1_000_000 },
    read: [readOf(pod)],
  }
  if (hasEnded(pod)) return { type: "write", writes: [remove], because }
  const observed =
    generation !== undefined && pod.status.observedGeneration !== undefined ? { observedGeneration: generation } : {}
  const condition = {
    type: "DisruptionTarget",
    status: "True",
    reason: "DeletionByPodGC",
    message: message ?? "",
    lastTransitionTime: formatTime(view.instant),
    ...observed,
  }
  const status = { phase: "Failed", ...observed, ...(message === undefined ? {} : { conditions: [condition] }) }
  return {
    type: "write",
    writes: [
      { method: "PATCH", path: `${path}/status`, body: { metadata: { uid }, status }, sees: { source: "pods" } },
    ],
    afterwards: remove,
    because,
  }
}
