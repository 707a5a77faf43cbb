import { listAt, numberAt, textAt } from "../../base/json-path.ts"
import { shutdownTaint, uninitializedTaint } from "../../controllers/cloud/nodes.ts"
import type { Reason } from "../contract.ts"
import { partAtRest } from "./parts.ts"
import {
  conditionOf,
  eventsOf,
  isDeleting,
  reason,
  sinceOf,
  type Look,
  type Situation,
  type Subject,
} from "./situation.ts"

const cloudOf = ({ machines }: Look) => machines.find(({ name }) => name === "cloud")

/** Why the cloud controller manager cannot do its work; none if it can. */
export function cloudObstacles(look: Look): readonly Reason[] {
  const cloud = cloudOf(look)
  if (!cloud) return []
  const rest = partAtRest(look, "cloud-controller-manager")
  const api = cloud.processes.find(({ name }) => name === "cloud-api")
  const isReachable = cloud.condition === "up" && !cloud.cut && api?.condition === "running"
  return [...(rest ? [rest] : []), ...(isReachable ? [] : [reason("not/cloud-api", {}, "hosts/cloud")])]
}

/** The service controller's last error, unless it has succeeded since. */
export function lastSyncError(subject: Subject, look: Look): readonly Reason[] {
  const outcomes = ["SyncLoadBalancerFailed", "EnsuredLoadBalancer", "DeletedLoadBalancer"]
  const last = eventsOf(look, subject).findLast((event) => outcomes.includes(event.reason))
  return last?.reason === "SyncLoadBalancerFailed"
    ? [reason("not/load-balancer-error", { message: last.message }, subject.key)]
    : []
}

/** A Service of type LoadBalancer that has no external address. */
export const pendingLoadBalancer: Situation = {
  kinds: ["Service"],
  reasons(subject, look) {
    const { object, key, name } = subject
    const hasAddress = listAt(object, "status", "loadBalancer", "ingress").length > 0
    if (textAt(object, "spec", "type") !== "LoadBalancer" || hasAddress || isDeleting(subject)) return []
    const since = sinceOf(look, textAt(object, "metadata", "creationTimestamp"))
    const className = textAt(object, "spec", "loadBalancerClass")
    if (className !== "") return [reason("not/load-balancer-class", { name, className }, key, { since })]
    if (!cloudOf(look)) return [reason("not/no-cloud", { name }, key, { since })]
    const reasons = [...cloudObstacles(look), ...lastSyncError(subject, look)]
    const say = reasons.length > 0 ? "not/load-balancer-blocked" : "not/load-balancer-creating"
    return [reason(say, { name }, key, { since, reasons })]
  },
}

/** The cluster autoscaler's latest report on an unschedulable Pod. */
export const awaitedNode: Situation = {
  kinds: ["Pod"],
  reasons(subject, look) {
    const { object, key } = subject
    const autoscaler = "deployments/kube-system/cluster-autoscaler"
    const isUnschedulable = textAt(conditionOf(object, "PodScheduled"), "reason") === "Unschedulable"
    const deployment = isUnschedulable ? look.object(autoscaler) : undefined
    if (!deployment || isDeleting(subject)) return []
    if (numberAt(deployment, "status", "readyReplicas") === 0) return [reason("not/autoscaler-down", {}, autoscaler)]
    const last = eventsOf(look, subject).findLast((event) => event.reason.endsWith("ScaleUp"))
    const reasons = cloudObstacles(look)
    if (!last) return [reason("not/autoscaler-scan", {}, key, { reasons })]
    return last.reason === "TriggeredScaleUp"
      ? [reason("not/node-coming", { message: last.message }, key, { reasons })]
      : [reason("not/no-scale-up", { message: last.message }, key)]
  },
}

/** A Node that waits for the cloud controller manager: to be initialized, or to be deleted now that its instance is gone. */
export const cloudNode: Situation = {
  kinds: ["Node"],
  reasons({ object, key, name }, look) {
    if (!cloudOf(look)) return []
    const hasTaint = ({ key: taint }: typeof shutdownTaint): boolean =>
      listAt(object, "spec", "taints").some((each) => each["key"] === taint)
    const reasons = cloudObstacles(look)
    if (hasTaint(uninitializedTaint)) return [reason("not/uninitialized", { name }, key, { reasons })]
    const isGone = look.isTerminated?.(name) === true && textAt(object, "spec", "providerID") !== ""
    if (isGone) return [reason("not/instance-gone", { name }, key, { reasons })]
    return hasTaint(shutdownTaint) ? [reason("not/shutdown-taint", { name }, key)] : []
  },
}
