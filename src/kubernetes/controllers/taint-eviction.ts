import type { ITaint } from "kubernetes-models/v1"
import { equalJson, type Json, type JsonObject } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import { formatTime } from "../../core/base/instant.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { objectPath } from "../../core/api/path.ts"
import { tolerates } from "../../core/api/rules/tolerations.ts"
import {
  readOf,
  settled,
  sources,
  type Controller,
  type Plan,
  type ControllerEvent,
  type View,
} from "./runtime/contract.ts"
import type { Node, Taint } from "./node-lifecycle/health.ts"

type Toleration = NonNullable<NonNullable<Pod["spec"]>["tolerations"]>[number]

/** When a Pod is to be evicted. */
interface Scheduled {
  readonly at: Micros
}

/**
 * The taint eviction controller: deletes Pods from nodes whose NoExecute taints they do not tolerate, or whose
 * `tolerationSeconds` have expired. A Pod is reconciled when it is added, is bound or changes its tolerations, and when
 * its node's NoExecute taints change. Upstream processes eight nodes and eight Pods at once.
 */
export const taintEviction: Controller = {
  name: "taint-eviction",
  account: "node-controller",
  qps: 20,
  burst: 30,
  workers: 8,
  watches: ["nodes", "pods"],
  wakes({ source, key, object, before }, view) {
    if (source === "nodes")
      return equalJson(noExecuteTaints(object as Node | undefined), noExecuteTaints(before as Node | undefined))
        ? []
        : view.by<Pod>("pods", "node", key).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)
    const facts = (pod: Pod | undefined): Json => [
      pod?.metadata.uid ?? "",
      pod?.spec?.nodeName ?? "",
      pod?.spec?.tolerations ?? [],
    ]
    return object && before && equalJson(facts(object as Pod), facts(before as Pod)) ? [] : [key]
  },
  reconcile(key, view) {
    const pod = view.get<Pod>("pods", key)
    const scheduled = view.memory<Scheduled>(key)
    const forget = scheduled ? { remember: { [key]: null } } : {}
    if (!pod || pod.metadata.deletionTimestamp !== undefined) return { ...settled, ...forget }
    const node = view.get<Node>("nodes", pod.spec?.nodeName ?? "")
    const seconds = tolerationSeconds(noExecuteTaints(node), pod.spec?.tolerations ?? [])
    if (!node || seconds === undefined)
      return { ...settled, ...forget, ...(scheduled ? { events: [newEvent(pod, "Cancelling deletion of")] } : {}) }
    // A scheduled eviction keeps its time if more taints are added, unless one of them is not tolerated at all.
    const at = seconds === 0 ? view.now : (scheduled?.at ?? ((view.now + seconds * 1_000_000) as Micros))
    if (at > view.now)
      return {
        type: "wait",
        until: at,
        why: "taint-eviction/tolerated-until",
        about: { ...aboutTaints(node), until: at },
        read: [readOf(pod), readOf(node)],
        remember: { [key]: { at } },
      }
    return { ...evict(pod, node, seconds, view), ...forget }
  },
}

export const noExecuteTaints = (node: Node | undefined): readonly Taint[] =>
  (node?.spec?.taints ?? []).filter(({ effect }) => effect === "NoExecute")

/** How long all the taints are tolerated: 0 if one is not tolerated, undefined if indefinitely. */
export function tolerationSeconds(taints: readonly Taint[], tolerations: readonly Toleration[]): number | undefined {
  const used = taints.map((taint) => tolerations.filter((toleration) => tolerates(toleration, taint as ITaint)))
  return used.some((matching) => matching.length === 0)
    ? 0
    : minTolerationSeconds(used.flatMap((matching) => matching.slice(0, 1)))
}

/** The shortest tolerationSeconds; undefined if no toleration sets it. */
export function minTolerationSeconds(tolerations: readonly Toleration[]): number | undefined {
  const times = tolerations.flatMap((toleration) => toleration.tolerationSeconds ?? [])
  return times.length > 0 ? Math.max(0, Math.min(...times)) : undefined
}

/** A node's NoExecute taints, for the message that explains an eviction to the user. */
function aboutTaints(node: Node): JsonObject {
  const taints = noExecuteTaints(node)
  return { node: node.metadata.name, taint: taints.map(({ key }) => key).join(", "), since: taints[0]?.timeAdded ?? "" }
}

/** Sets the DisruptionTarget condition on the Pod, then deletes it. */
function evict(pod: Pod, node: Node, seconds: number, view: View): Plan {
  const { namespace, name, uid = "" } = pod.metadata
  const condition = {
    type: "DisruptionTarget",
    status: "True",
    reason: "DeletionByTaintManager",
    message: "Taint manager: deleting due to NoExecute taint",
    lastTransitionTime: formatTime(view.instant),
  }
  const path = objectPath(sources.pods, namespace, name)
  return {
    type: "write",
    writes: [
      {
        method: "PATCH",
        path: `${path}/status`,
        body: { metadata: { uid }, status: { conditions: [condition] } },
        sees: { source: "pods" },
      },
    ],
    afterwards: {
      method: "DELETE",
      path,
      body: { kind: "DeleteOptions", apiVersion: "v1", preconditions: { uid } },
      sees: { source: "pods" },
    },
    because: {
      say: "taint-eviction/not-tolerated",
      about: { name, ...aboutTaints(node), seconds, ...(seconds > 0 ? { context: "time" } : {}) },
      read: [readOf(pod), readOf(node)],
    },
    events: [newEvent(pod, "Marking for deletion")],
  }
}

function newEvent(pod: Pod, what: string): ControllerEvent {
  // As upstream, the Event's reference to the Pod has no `uid` or `resourceVersion`.
  const { namespace = "", name } = pod.metadata
  return {
    component: "taint-eviction-controller",
    draft: {
      involved: { apiVersion: "v1", kind: "Pod", namespace, name },
      type: "Normal",
      reason: "TaintManagerEviction",
      message: `${what} Pod ${namespace}/${name}`,
    },
  }
}
