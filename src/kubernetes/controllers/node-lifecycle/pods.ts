import type { Json } from "../../../core/base/json.ts"
import { formatTime } from "../../../core/base/instant.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { keyOf } from "../../../core/api/meta.ts"
import { objectPath } from "../../../core/api/path.ts"
import { conditionIn } from "../conditions.ts"
import {
  readOf,
  settled,
  sources,
  type Plan,
  type SourceChange,
  type ControllerEvent,
  type View,
  type Write,
} from "../runtime/contract.ts"
import { conditionOf, type Node } from "./health.ts"

/*
 * Marks the Pods of an unresponsive node as not ready, since its kubelet cannot. Services then stop sending them
 * traffic long before they are evicted. A node that goes from Ready to NotReady needs none of this, because its kubelet
 * still reports its Pods' readiness.
 */

const ofNode = "@pods-of/"
const ofPod = "@pod/"

/** Whether a key refers to one Pod or to all Pods of an unresponsive node. */
export const isPodsKey = (key: string): boolean => key.startsWith(ofNode) || key.startsWith(ofPod)

/**
 * The work queue keys for a change. If a node goes from Ready to Unknown, this is the key for all its Pods. If a Pod is
 * first seen on, or bound to, a node that is not ready, it is the key for that Pod.
 */
export function affectedPods({ source, key, object, before }: SourceChange, view: View): readonly string[] {
  if (source === "nodes")
    return object && before && readiness(before as Node) === "True" && readiness(object as Node) === "Unknown"
      ? [ofNode + key]
      : []
  const nodeName = (object as Pod | undefined)?.spec.nodeName
  if (source !== "pods" || !nodeName || nodeName === (before as Pod | undefined)?.spec.nodeName) return []
  const node = view.get<Node>("nodes", nodeName)
  return node && isNotReady(node) ? [ofPod + key] : []
}

const readiness = (node: Node): string | undefined => conditionOf(node, "Ready")?.status
const isNotReady = (node: Node): boolean => (readiness(node) ?? "True") !== "True"

/**
 * The keys of the Pods that still have to be marked as not ready, out of those that the node had when it became
 * Unknown.
 */
type PendingPods = readonly string[]

/**
 * Marks the Pods of an unresponsive node as not ready, one at a time as upstream does. A failed write is retried after
 * the queue's back-off; upstream retries at its next monitor tick, up to 5 s later.
 */
export function reconcilePods(key: string, view: View): Plan {
  if (key.startsWith(ofPod)) {
    const pod = view.get<Pod>("pods", key.slice(ofPod.length))
    const node = pod && view.get<Node>("nodes", pod.spec.nodeName ?? "")
    return pod && node && isNotReady(node) && isReportedReady(pod) ? markNotReady(pod, node, view) : settled
  }
  const node = view.get<Node>("nodes", key.slice(ofNode.length))
  const left = view.memory<PendingPods>(key) ?? view.by<Pod>("pods", "node", key.slice(ofNode.length)).map(keyOf)
  const pods = left.flatMap((each) => view.get<Pod>("pods", each) ?? []).filter(isReportedReady)
  const [next] = pods
  if (!node || !isNotReady(node) || !next) return { ...settled, remember: { [key]: null } }
  return { ...markNotReady(next, node, view), remember: { [key]: pods.map(keyOf) }, wake: [key] }
}

/** Whether a Pod needs to be marked as not ready: it has a Ready condition that is not False. */
const isReportedReady = ({ status }: Pod): boolean =>
  (conditionIn(status.conditions, "Ready")?.status ?? "False") !== "False"

function markNotReady(pod: Pod, node: Node, view: View): Plan {
  const { namespace = "", name } = pod.metadata
  const setNotReady = <C extends { readonly type: string }>(condition: C): C =>
    condition.type === "Ready"
      ? { ...condition, status: "False", lastTransitionTime: formatTime(view.instant) }
      : condition
  const body = {
    ...pod,
    status: { ...pod.status, conditions: pod.status.conditions?.map(setNotReady) },
  } as unknown as Json
  const write: Write = {
    method: "PUT",
    path: `${objectPath(sources.pods, namespace, name)}/status`,
    body,
    sees: { source: "pods", key: keyOf(pod) },
    done: newEvent(pod),
  }
  return {
    type: "write",
    writes: [write],
    because: {
      say: "node-lifecycle/pod-not-ready",
      about: { namespace, name, node: node.metadata.name, reason: conditionOf(node, "Ready")?.reason ?? "" },
      read: [readOf(node), readOf(pod)],
    },
  }
}

function newEvent({ metadata: { namespace = "", name, uid = "", resourceVersion = "" } }: Pod): ControllerEvent {
  return {
    component: "node-controller",
    draft: {
      involved: { apiVersion: "v1", kind: "Pod", namespace, name, uid, resourceVersion },
      type: "Warning",
      reason: "NodeNotReady",
      message: "Node is not ready",
    },
  }
}
