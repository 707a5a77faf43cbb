import { listAt, textAt } from "../../../../core/base/json-path.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { cardText } from "../../phrases.ts"
import { eventsOf, isDeleting, sinceOf, type DiagnosisContext, type Rule, type Subject } from "../../rule.ts"
import { cloudObstacles, cloudOf } from "../node/cloud.ts"

export const externalIpPendingCard = cardText("externalIpPending", "External IP pending")

const pending = { gate: "balancer", card: () => externalIpPendingCard({}) } as const

const syncFailed = defineCause("not/load-balancer-error", {
  text: "The service controller retries with back-off. Its last error: {{message}}",
})
const otherClass = defineCause("not/load-balancer-class", {
  text: "The external IP of {{name}} is pending: only a controller for the loadBalancerClass {{className}} may handle it, and none has.",
  ...pending,
})
const unreported = defineCause("not/load-balancer-pending", {
  text: "The external IP of {{name}} is pending: no controller has reported a load balancer for it.",
  ...pending,
})
const noCloud = defineCause("not/no-cloud", {
  text: "The external IP of {{name}} stays pending: this cluster has no cloud controller manager, so nothing creates a load balancer. Its node port works without one.",
  ...pending,
})
const blocked = defineCause("not/load-balancer-blocked", {
  text: "The external IP of {{name}} is pending: the service controller has not been able to create its load balancer.",
  ...pending,
})
const creating = defineCause("not/load-balancer-creating", {
  text: "The external IP of {{name}} is pending while the cloud creates its load balancer.",
  ...pending,
  isWaiting: true,
})
/** The service controller's last error, unless it has succeeded since. */
export function lastSyncError(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const outcomes = ["SyncLoadBalancerFailed", "EnsuredLoadBalancer", "DeletedLoadBalancer"]
  const last = eventsOf(ctx, subject).findLast((event) => outcomes.includes(event.reason))
  return last?.reason === "SyncLoadBalancerFailed" ? [syncFailed({ message: last.message }, subject.key)] : []
}

/** A Service of type LoadBalancer that has no external address. */
export const pendingLoadBalancer: Rule = {
  kinds: ["Service"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    const hasAddress = listAt(object, "status", "loadBalancer", "ingress").length > 0
    if (textAt(object, "spec", "type") !== "LoadBalancer" || hasAddress || isDeleting(subject)) return []
    const since = sinceOf(ctx, textAt(object, "metadata", "creationTimestamp"))
    const className = textAt(object, "spec", "loadBalancerClass")
    if (className !== "") return [otherClass({ name, className }, key, { since })]
    if (ctx.machines.length === 0) return [unreported({ name }, key, { since, reasons: lastSyncError(subject, ctx) })]
    if (!cloudOf(ctx)) return [noCloud({ name }, key, { since })]
    const reasons = [...cloudObstacles(ctx), ...lastSyncError(subject, ctx)]
    const cause = reasons.length > 0 ? blocked : creating
    return [cause({ name }, key, { since, reasons })]
  },
}
