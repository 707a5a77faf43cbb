import { causeOnCard } from "../../../teaching/diagnosis/card.ts"
import type { DiagnosisContext } from "../../../teaching/diagnosis/rule.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import { lastRestartOfPod } from "../probes.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"

/** A card with the words of its object's cause, if it has one. */
export function diagnosed(card: GraphObject, ctx: DiagnosisContext): GraphObject {
  const cause = causeOnCard(card.key, ctx.blockersOf(card.key))
  if (!cause) {
    const pod = card.role === "pod" ? (ctx.object(card.key) as Pod | undefined) : undefined
    const lastRestart = pod && lastRestartOfPod(pod, ctx)
    return lastRestart ? { ...card, lastRestart } : card
  }
  // That a Service has no endpoints matters more than that it has no external address.
  if (card.problem && cause.gate === "balancer") return card
  return {
    ...card,
    problem: cause.card,
    // A Service's status counts its endpoints, although none of them may answer.
    ...(card.role === "service" && cause.gate === "port" && { look: "failed" }),
    // The cause says more than that the probe has not passed.
    ...(card.role === "pod" && cause.gate === "ready" && card.look === "notReady" && { detail: undefined }),
  }
}
