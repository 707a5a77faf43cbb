import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../../core/api/meta.ts"
import { matchesNodeAffinity, requiredNodeAffinityOf } from "../../../../core/api/rules/node-affinity.ts"
import { conditionOf, listAt, textAt } from "../../../../core/base/json-path.ts"
import type { DecisionRecord } from "../../../../kubernetes/scheduler/decisions.ts"
import type { Reason } from "../../../why/contract.ts"
import { whyRefused } from "../access/request-stages.ts"
import { componentOutage } from "../node/components.ts"
import {
  bounded,
  eventsOf,
  isDeleting,
  reason,
  sinceOf,
  type DiagnosisContext,
  type Diagnosis,
  type Subject,
} from "../../rule.ts"
import { claimWaits } from "../storage/claims.ts"

const ownScheduler = "default-scheduler"

/**
 * Why a Pod is unscheduled: it is gated, its scheduler is unavailable, its binding is in progress or was refused, every
 * node was rejected, it waits for a PersistentVolumeClaim, or it is still in the scheduling queue.
 */
export const pendingPod: Diagnosis = {
  kinds: ["Pod"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    if (textAt(object, "spec", "nodeName") !== "" || isDeleting(subject)) return []
    const created = sinceOf(ctx, textAt(object, "metadata", "creationTimestamp"))
    const gates = listAt(object, "spec", "schedulingGates").map((gate) => textAt(gate, "name"))
    if (gates.length > 0) return [reason("not/gated", { name, gates: gates.join(", ") }, key, { since: created })]
    const scheduler = textAt(object, "spec", "schedulerName") || ownScheduler
    const isOwn = scheduler === ownScheduler
    if (!isOwn && !ctx.hasScheduler?.(scheduler))
      return [reason("not/other-scheduler", { name, scheduler }, key, { since: created })]
    const outage = isOwn ? componentOutage(ctx, "kube-scheduler") : undefined
    const decided = lastAttempt(subject, ctx)
    if (outage)
      return [reason("not/no-scheduler", { name }, key, { since: outage.since, reasons: [outage] }), ...decided]
    const refused = ctx.refusal(
      (entry) =>
        entry.user === "system:kube-scheduler" &&
        entry.subresource === "binding" &&
        entry.name === name &&
        entry.namespace === subject.namespace,
    )
    if (refused) return whyRefused(refused)
    const claims = claimWaits(subject, ctx)
    // The scheduler sends the binding only once the Pod's claims are bound.
    const found = [...decided.filter(({ say }) => say !== "not/binding" || claims.length === 0), ...claims]
    // Whether the scheduler runs is unknown while the machines' real state is hidden.
    const context = ctx.machines.length === 0 ? "unobserved" : ""
    return found.length > 0 ? found : [reason("not/in-line", { name, context }, key, { since: created })]
  },
}

/**
 * The scheduler's last result for the Pod: its in-memory decision or, after a restart, the Pod's PodScheduled
 * condition.
 */
function lastAttempt(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const { object, key, name } = subject
  const condition = conditionOf(object, "PodScheduled")
  const since = sinceOf(ctx, textAt(condition, "lastTransitionTime"))
  const decision = ctx.decision(textAt(object, "metadata", "uid"))
  if (decision && decision.node !== "")
    return [reason("not/binding", { name, node: decision.node }, key, { since: decision.at })]
  if (decision)
    return [
      reason("not/fits-nowhere", { name, message: decision.message }, key, {
        since: since ?? decision.at,
        reasons: rejectionReasons(decision, (node) => asksFor(object as Pod, node, ctx)),
      }),
    ]
  if (textAt(condition, "status") !== "False") return []
  const refused = eventsOf(ctx, subject).findLast((event) => event.reason === "FailedScheduling")
  return [
    reason("not/fits-nowhere", { name, message: textAt(condition, "message") || (refused?.message ?? "") }, key, {
      since,
    }),
  ]
}

/** Whether a Pod limits itself to some nodes, and this is one of them. */
function asksFor(pod: Pod, name: string, ctx: DiagnosisContext): boolean {
  const node = ctx.object(`nodes/${name}`) as ApiObject | undefined
  const { nodeSelector = {}, affinity } = pod.spec
  const isChoosy =
    Object.keys(nodeSelector).some((key) => key !== "kubernetes.io/os") ||
    affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined
  return isChoosy && node !== undefined && matchesNodeAffinity(requiredNodeAffinityOf(pod), node)
}

/** The plugin and message that rejected each node, and any preemption in progress. The nodes that the Pod asks for come first. */
function rejectionReasons(
  { nominated, victims, rejections }: DecisionRecord,
  isAskedFor: (node: string) => boolean,
): readonly Reason[] {
  const preemption =
    nominated === ""
      ? []
      : [
          reason(
            "not/room",
            { node: nominated, victims: victims.join(", "), count: victims.length },
            `nodes/${nominated}`,
          ),
        ]
  const nodes = bounded(
    Object.entries(rejections).toSorted(
      ([a], [b]) => Number(isAskedFor(b)) - Number(isAskedFor(a)) || (a < b ? -1 : 1),
    ),
    ([node, { plugin, reasons }]) => [
      reason(
        "not/node-refuses",
        { node, plugin, reason: reasons.join(", "), ...(isAskedFor(node) && { isAskedFor: 1 }) },
        `nodes/${node}`,
      ),
    ],
  )
  return [...preemption, ...nodes]
}
