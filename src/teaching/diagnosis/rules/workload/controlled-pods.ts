import type { DaemonSet } from "../../../../core/api/kinds/apps/daemon-set.ts"
import type { Node } from "../../../../core/api/kinds/core/node.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { conditionOf, nameOf, numberAt, textAt } from "../../../../core/base/json-path.ts"
import { eligibilityOf, tolerationsOf } from "../../../../kubernetes/controllers/daemonset/placement.ts"
import type { Reason } from "../../../why/contract.ts"
import { whyRefused } from "../access/request-stages.ts"
import { controllerOutage } from "../node/components.ts"
import {
  bounded,
  controlledBy,
  eventsOf,
  isDeleting,
  keyOf,
  reason,
  sinceOf,
  type DiagnosisContext,
  type Diagnosis,
  type Subject,
} from "../../rule.ts"
import { schedulingEffects, untoleratedTaint } from "../../../../core/api/rules/tolerations.ts"

/** A ReplicaSet or StatefulSet with too few ready Pods: some have not been created, or are not ready. */
export const replicaSetPods: Diagnosis = {
  kinds: ["ReplicaSet", "ReplicationController", "StatefulSet"],
  reasons(subject, ctx) {
    if (isDeleting(subject)) return []
    const { object, key, name } = subject
    const desired = numberAt(object, "spec", "replicas")
    const pods = controlledBy(ctx, "pods", subject).filter(isActive)
    const missing = desired - pods.length
    return [
      ...(missing > 0
        ? [
            reason("not/too-few", { name, wanted: desired, count: missing, present: pods.length }, key, {
              reasons: [...inOrder(subject, pods), ...whyNotCreated(subject, ctx)],
            }),
          ]
        : []),
      ...unready(pods, ctx),
      ...stuckOnOldRevision(subject, pods),
      ...heldByPartition(subject),
    ]
  },
}

/**
 * The reason that names the unready Pod which a StatefulSet is waiting for. A StatefulSet creates its Pods one at a
 * time, unless its `podManagementPolicy` is Parallel.
 */
function inOrder({ object }: Subject, pods: readonly JsonObject[]): readonly Reason[] {
  const first =
    textAt(object, "spec", "podManagementPolicy") === "OrderedReady"
      ? pods.find((pod) => textAt(conditionOf(pod, "Ready"), "status") !== "True")
      : undefined
  return first ? [reason("not/in-order", { name: nameOf(first) }, keyOf(first))] : []
}

/** A StatefulSet with ordered Pods waits for a broken one even after its template has been repaired. */
function stuckOnOldRevision({ object }: Subject, pods: readonly JsonObject[]): readonly Reason[] {
  const revision = textAt(object, "status", "updateRevision")
  if (revision === "" || textAt(object, "spec", "podManagementPolicy") !== "OrderedReady") return []
  const stuck = pods.find((pod) => {
    const own = textAt(pod, "metadata", "labels", "controller-revision-hash")
    return own !== revision && textAt(conditionOf(pod, "Ready"), "status") !== "True"
  })
  return stuck ? [reason("not/old-revision", { name: nameOf(stuck) }, keyOf(stuck))] : []
}

function heldByPartition({ object, key, name }: Subject): readonly Reason[] {
  const partition = numberAt(object, "spec", "updateStrategy", "rollingUpdate", "partition")
  const isUpdating = textAt(object, "status", "updateRevision") !== textAt(object, "status", "currentRevision")
  return partition > 0 && isUpdating ? [reason("not/partition", { name, partition }, key)] : []
}

/**
 * A DaemonSet's missing and unready Pods. Even if it has none of those, it lists the nodes that run no Pod because the
 * Pod template does not select them or does not tolerate their taints.
 */
export const daemonSetPods: Diagnosis = {
  kinds: ["DaemonSet"],
  reasons(subject, ctx) {
    if (isDeleting(subject)) return []
    const { object, key, name } = subject
    const pods = controlledBy(ctx, "pods", subject).filter(isActive)
    const nodes = ctx.list("nodes") as readonly Node[]
    const eligible = nodes.filter((node) => eligibilityOf(node, object as DaemonSet).shouldRun)
    const missing = eligible.length - pods.length
    const left = nodes.filter(
      (node) => !eligible.includes(node) && !pods.some((pod) => textAt(pod, "spec", "nodeName") === node.metadata.name),
    )
    return [
      ...(missing > 0
        ? [
            reason("not/too-few", { name, wanted: eligible.length, count: missing, present: pods.length }, key, {
              reasons: whyNotCreated(subject, ctx),
            }),
          ]
        : []),
      ...unready(pods, ctx),
      ...bounded(left, (node) => [notEligible(name, object as DaemonSet, node)]),
    ]
  },
}

/** A taint is to blame only on a node that the template selects, and only if the Pod does not tolerate it. */
function notEligible(name: string, set: DaemonSet, node: Node): Reason {
  const isSelected = eligibilityOf({ ...node, spec: { ...node.spec, taints: [] } }, set).shouldRun
  const tolerations = tolerationsOf(set.spec?.template.spec)
  const taints = (node.spec?.taints ?? [])
    .filter((taint) => untoleratedTaint([taint], tolerations, schedulingEffects))
    .map(({ key, effect }) => `${key}:${effect}`)
  const about = { name, node: node.metadata.name, taints: taints.join(", "), context: isSelected ? "" : "selector" }
  return reason("not/not-eligible", about, `nodes/${node.metadata.name}`)
}

const isActive = (pod: JsonObject): boolean =>
  !["Succeeded", "Failed"].includes(textAt(pod, "status", "phase")) &&
  textAt(pod, "metadata", "deletionTimestamp") === ""

/** Pods that are not ready, each with its own reasons. */
export function unready(pods: readonly JsonObject[], ctx: DiagnosisContext): readonly Reason[] {
  const waiting = pods.filter((pod) => textAt(conditionOf(pod, "Ready"), "status") !== "True")
  return bounded(waiting, (pod) => [
    reason("not/pod", { name: nameOf(pod), phase: textAt(pod, "status", "phase") }, keyOf(pod), {
      since: sinceOf(
        ctx,
        textAt(conditionOf(pod, "Ready"), "lastTransitionTime"),
        textAt(pod, "metadata", "creationTimestamp"),
      ),
      reasons: ctx.blockersOf(keyOf(pod)),
    }),
  ])
}

/** Why Pods were not created: the controller manager is unavailable, or the API server refused them. */
export function whyNotCreated(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const { object, key } = subject
  const failure = conditionOf(object, "ReplicaFailure")
  const refused = eventsOf(ctx, subject).findLast((event) => event.reason === "FailedCreate")
  const message =
    textAt(failure, "status") === "True"
      ? textAt(failure, "message")
      : (refused?.message.replace(/^(?:Error creating|.* failed error): /, "") ?? "")
  const outage = controllerOutage(ctx, subject)
  if (outage) return [outage]
  const withoutName = (text: string): string => text.replace(/"[^"]*"/, "")
  const request = ctx.refusal(
    (entry) => entry.namespace === subject.namespace && withoutName(entry.message) === withoutName(message),
  )
  if (message !== "")
    return [
      reason("not/create-refused", { message, count: refused?.count ?? 1 }, key, {
        since: sinceOf(ctx, textAt(failure, "lastTransitionTime"), refused?.last ?? ""),
        reasons: request ? whyRefused(request) : [],
      }),
    ]
  return []
}
