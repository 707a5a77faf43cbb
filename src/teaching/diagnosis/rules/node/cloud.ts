import { conditionOf, listAt, numberAt, textAt } from "../../../../core/base/json-path.ts"
import { shutdownTaint, uninitializedTaint } from "../../../../kubernetes/controllers/cloud/nodes.ts"
import { defineCause, type Reason } from "../../cause.ts"
import type { MachineState } from "../../facts/snapshot.ts"
import { eventsOf, isDeleting, type DiagnosisContext, type Rule } from "../../rule.ts"
import { componentOutage } from "./components.ts"

export const cloudApiDown = defineCause("not/cloud-api", {
  text: "The cloud API is unreachable.",
})
const autoscalerDown = defineCause("not/autoscaler-down", {
  text: "The cluster autoscaler is not running, so no node will be added.",
})
const awaitsScan = defineCause("not/autoscaler-scan", {
  text: "The cluster autoscaler has not asked for a node for this Pod. It scans every 10 seconds, and counts nodes that are still starting.",
})
const nodeComing = defineCause("not/node-coming", {
  text: "The cluster autoscaler has asked the cloud for a node: {{message}}",
  role: "remedy",
  isWaiting: true,
})
const noScaleUp = defineCause("not/no-scale-up", {
  text: "The cluster autoscaler cannot add a node that would help: {{message}}",
})
const uninitialized = defineCause("not/uninitialized", {
  text: "{{name}} keeps its uninitialized taint until the cloud controller manager has looked up its instance.",
})
export const instanceGone = defineCause("not/instance-gone", {
  text: "The instance of {{name}} was terminated. The cloud controller manager deletes the Node once it is no longer Ready.",
})
const instanceStopped = defineCause("not/shutdown-taint", {
  text: "The instance of {{name}} is stopped but still exists, so the cloud controller manager has tainted the Node instead of deleting it.",
  role: "effect",
})

export const cloudOf = ({ machines }: DiagnosisContext): MachineState | undefined =>
  machines.find(({ name }) => name === "cloud")

/** Why the cloud controller manager cannot do its work; none if it can. */
export function cloudObstacles(ctx: DiagnosisContext): readonly Reason[] {
  const cloud = cloudOf(ctx)
  if (!cloud) return []
  const outage = componentOutage(ctx, "cloud-controller-manager")
  const api = cloud.processes.find(({ name }) => name === "cloud-api")
  const isReachable = cloud.condition === "up" && !cloud.cut && api?.condition === "running"
  return [...(outage ? [outage] : []), ...(isReachable ? [] : [cloudApiDown({}, "hosts/cloud")])]
}

/** The cluster autoscaler's latest report on an unschedulable Pod. */
export const awaitedNode: Rule = {
  kinds: ["Pod"],
  reasons(subject, ctx) {
    const { object, key } = subject
    const autoscaler = "deployments/kube-system/cluster-autoscaler"
    const isUnschedulable = textAt(conditionOf(object, "PodScheduled"), "reason") === "Unschedulable"
    const deployment = isUnschedulable ? ctx.object(autoscaler) : undefined
    if (!deployment || isDeleting(subject)) return []
    if (numberAt(deployment, "status", "readyReplicas") === 0) return [autoscalerDown({}, autoscaler)]
    const last = eventsOf(ctx, subject).findLast((event) => event.reason.endsWith("ScaleUp"))
    const reasons = cloudObstacles(ctx)
    if (!last) return [awaitsScan({}, key, { reasons })]
    return last.reason === "TriggeredScaleUp"
      ? [nodeComing({ message: last.message }, key, { reasons })]
      : [noScaleUp({ message: last.message }, key)]
  },
}

/** A Node that waits for the cloud controller manager: to be initialized, or to be deleted now that its instance is gone. */
export const cloudNode: Rule = {
  kinds: ["Node"],
  reasons({ object, key, name }, ctx) {
    if (!cloudOf(ctx)) return []
    const hasTaint = ({ key: taint }: typeof shutdownTaint): boolean =>
      listAt(object, "spec", "taints").some((each) => each["key"] === taint)
    const reasons = cloudObstacles(ctx)
    if (hasTaint(uninitializedTaint)) return [uninitialized({ name }, key, { reasons })]
    const isGone = ctx.isTerminated?.(name) === true && textAt(object, "spec", "providerID") !== ""
    if (isGone) return [instanceGone({ name }, key, { reasons })]
    return hasTaint(shutdownTaint) ? [instanceStopped({ name }, key)] : []
  },
}
