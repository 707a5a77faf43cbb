import { conditionOf, listAt, numberAt, textAt } from "../../../../core/base/json-path.ts"
import { shutdownTaint, uninitializedTaint } from "../../../../kubernetes/controllers/cloud/nodes.ts"
import type { Reason } from "../../../why/contract.ts"
import { componentOutage } from "./components.ts"
import {
  eventsOf,
  isDeleting,
  reason,
  sinceOf,
  type DiagnosisContext,
  type Diagnosis,
  type Subject,
} from "../../rule.ts"

const cloudOf = ({ machines }: DiagnosisContext) => machines.find(({ name }) => name === "cloud")

/** Why the cloud controller manager cannot do its work; none if it can. */
export function cloudObstacles(ctx: DiagnosisContext): readonly Reason[] {
  const cloud = cloudOf(ctx)
  if (!cloud) return []
  const outage = componentOutage(ctx, "cloud-controller-manager")
  const api = cloud.processes.find(({ name }) => name === "cloud-api")
  const isReachable = cloud.condition === "up" && !cloud.cut && api?.condition === "running"
  return [...(outage ? [outage] : []), ...(isReachable ? [] : [reason("not/cloud-api", {}, "hosts/cloud")])]
}

/** The service controller's last error, unless it has succeeded since. */
export function lastSyncError(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const outcomes = ["SyncLoadBalancerFailed", "EnsuredLoadBalancer", "DeletedLoadBalancer"]
  const last = eventsOf(ctx, subject).findLast((event) => outcomes.includes(event.reason))
  return last?.reason === "SyncLoadBalancerFailed"
    ? [reason("not/load-balancer-error", { message: last.message }, subject.key)]
    : []
}

/** A Service of type LoadBalancer that has no external address. */
export const pendingLoadBalancer: Diagnosis = {
  kinds: ["Service"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    const hasAddress = listAt(object, "status", "loadBalancer", "ingress").length > 0
    if (textAt(object, "spec", "type") !== "LoadBalancer" || hasAddress || isDeleting(subject)) return []
    const since = sinceOf(ctx, textAt(object, "metadata", "creationTimestamp"))
    const className = textAt(object, "spec", "loadBalancerClass")
    if (className !== "") return [reason("not/load-balancer-class", { name, className }, key, { since })]
    if (ctx.machines.length === 0)
      return [reason("not/load-balancer-pending", { name }, key, { since, reasons: lastSyncError(subject, ctx) })]
    if (!cloudOf(ctx)) return [reason("not/no-cloud", { name }, key, { since })]
    const reasons = [...cloudObstacles(ctx), ...lastSyncError(subject, ctx)]
    const say = reasons.length > 0 ? "not/load-balancer-blocked" : "not/load-balancer-creating"
    return [reason(say, { name }, key, { since, reasons })]
  },
}

/** The cluster autoscaler's latest report on an unschedulable Pod. */
export const awaitedNode: Diagnosis = {
  kinds: ["Pod"],
  reasons(subject, ctx) {
    const { object, key } = subject
    const autoscaler = "deployments/kube-system/cluster-autoscaler"
    const isUnschedulable = textAt(conditionOf(object, "PodScheduled"), "reason") === "Unschedulable"
    const deployment = isUnschedulable ? ctx.object(autoscaler) : undefined
    if (!deployment || isDeleting(subject)) return []
    if (numberAt(deployment, "status", "readyReplicas") === 0) return [reason("not/autoscaler-down", {}, autoscaler)]
    const last = eventsOf(ctx, subject).findLast((event) => event.reason.endsWith("ScaleUp"))
    const reasons = cloudObstacles(ctx)
    if (!last) return [reason("not/autoscaler-scan", {}, key, { reasons })]
    return last.reason === "TriggeredScaleUp"
      ? [reason("not/node-coming", { message: last.message }, key, { reasons })]
      : [reason("not/no-scale-up", { message: last.message }, key)]
  },
}

/** A Node that waits for the cloud controller manager: to be initialized, or to be deleted now that its instance is gone. */
export const cloudNode: Diagnosis = {
  kinds: ["Node"],
  reasons({ object, key, name }, ctx) {
    if (!cloudOf(ctx)) return []
    const hasTaint = ({ key: taint }: typeof shutdownTaint): boolean =>
      listAt(object, "spec", "taints").some((each) => each["key"] === taint)
    const reasons = cloudObstacles(ctx)
    if (hasTaint(uninitializedTaint)) return [reason("not/uninitialized", { name }, key, { reasons })]
    const isGone = ctx.isTerminated?.(name) === true && textAt(object, "spec", "providerID") !== ""
    if (isGone) return [reason("not/instance-gone", { name }, key, { reasons })]
    return hasTaint(shutdownTaint) ? [reason("not/shutdown-taint", { name }, key)] : []
  },
}
