import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { conditionOf, textAt } from "../../../../core/base/json-path.ts"
import { defineCause, isCause, type Reason } from "../../cause.ts"
import { alone, cardOf, describe, fact, type Evidence } from "../../evidence.ts"
import { podCaseOf, specField, type PodCase } from "../../facts/pod-case.ts"
import { cardText, wordsOf } from "../../phrases.ts"
import { eventsOf, isDeleting, sinceOf, type Rule, type Subject } from "../../rule.ts"
import { whyRefused } from "../access/request-stages.ts"
import { firstSentence } from "../cards.ts"
import { componentOutage } from "../node/components.ts"
import { claimWaits } from "../storage/claims.ts"
import { unschedulable } from "./unschedulable.ts"

const gated = defineCause("not/gated", {
  text: "{{name}} cannot be scheduled until its scheduling gates are removed: {{gates}}.",
})
const otherScheduler = defineCause("not/other-scheduler", {
  text: "{{name}} sets schedulerName to {{scheduler}}, but no such scheduler is running.",
})
const schedulerDown = defineCause("not/no-scheduler", {
  text: "{{name}} cannot be scheduled because the scheduler is unavailable.",
})
const queued = defineCause("not/in-line", {
  text: {
    default: "{{name}} is waiting in the scheduling queue.",
    unobserved: "No scheduler has reported a decision for {{name}} yet.",
  },
  isWaiting: true,
})
const binding = defineCause("not/binding", {
  text: "The scheduler selected {{node}} for {{name}} and is waiting for the API server to confirm the binding.",
  isWaiting: true,
})

const otherSchedulerCard = cardText("otherScheduler", 'Waiting for a scheduler named "{{name}}"')

const ownScheduler = "default-scheduler"

/**
 * Why a Pod is unscheduled: it is gated, its scheduler is unavailable, its binding is in progress or was refused, every
 * node was rejected, it waits for a PersistentVolumeClaim, or it is still in the scheduling queue.
 */
export const pendingPod: Rule = {
  kinds: ["Pod"],
  reasons(subject, ctx) {
    const { key, name, namespace } = subject
    const pod = subject.object as Pod
    if (pod.spec.nodeName || isDeleting(subject)) return []
    const it = podCaseOf(pod, ctx)
    const since = sinceOf(ctx, pod.metadata.creationTimestamp ?? "")
    const gates = (pod.spec.schedulingGates ?? []).map((gate) => gate.name).join(", ")
    if (gates !== "") {
      const card = firstSentence(textAt(conditionOf(pod, "PodScheduled"), "message"))
      return [
        gated({ name, gates }, key, { since, card, evidence: () => settingEvidence(it, "schedulingGates", gates) }),
      ]
    }
    const scheduler = pod.spec.schedulerName || ownScheduler
    const isOwn = scheduler === ownScheduler
    if (!isOwn && !ctx.hasScheduler?.(scheduler)) {
      const evidence = (): Evidence => settingEvidence(it, "schedulerName", scheduler)
      return [
        otherScheduler({ name, scheduler }, key, { since, card: otherSchedulerCard({ name: scheduler }), evidence }),
      ]
    }
    const outage = isOwn ? componentOutage(ctx, "kube-scheduler") : undefined
    const decided = lastAttempt(it, subject)
    if (outage) {
      const down = schedulerDown({ name }, key, { since: outage.since, reasons: [outage] })
      // Without this, the cause would seem to be about the Pod, and not about the scheduler.
      return [{ ...down, intro: wordsOf(down) }, ...decided]
    }
    const refused = ctx.refusal(
      (entry) =>
        entry.user === "system:kube-scheduler" &&
        entry.subresource === "binding" &&
        entry.name === name &&
        entry.namespace === namespace,
    )
    if (refused) return whyRefused(refused)
    const claims = claimWaits(subject, ctx)
    // The scheduler sends the binding only once the Pod's claims are bound.
    const found = [...decided.filter((each) => !isCause(each, binding) || claims.length === 0), ...claims]
    // Whether the scheduler runs is unknown while the machines' real state is hidden.
    const context = ctx.machines.length === 0 ? "unobserved" : ""
    return found.length > 0 ? found : [queued({ name, context }, key, { since })]
  },
}

const settingEvidence = ({ pod, ctx }: PodCase, path: string, value: string): Evidence => ({
  cards: [cardOf(pod)],
  rows: [alone(fact(path, value), true)],
  field: specField(pod, path, ctx),
  command: describe(pod),
})

/** The scheduler's last result for the Pod: its in-memory decision or, after a restart, the PodScheduled condition. */
function lastAttempt(it: PodCase, subject: Subject): readonly Reason[] {
  const { pod, ctx } = it
  const condition = conditionOf(pod, "PodScheduled")
  const since = sinceOf(ctx, textAt(condition, "lastTransitionTime"))
  const decision = ctx.decision(pod.metadata.uid ?? "")
  if (decision && decision.node !== "")
    return [binding({ name: subject.name, node: decision.node }, subject.key, { since: decision.at })]
  if (decision) return [unschedulable(it, decision.message, since ?? decision.at, decision)]
  if (textAt(condition, "status") !== "False") return []
  const refused = eventsOf(ctx, subject).findLast((event) => event.reason === "FailedScheduling")
  return [unschedulable(it, textAt(condition, "message") || (refused?.message ?? ""), since)]
}
