import { conditionOf, listAt, nameOf, numberAt, textAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { defineError, withMeaning } from "../../errors.ts"
import { cardOf, describe, fact, fieldOf, listed, pair, scopeCard, type Evidence } from "../../evidence.ts"
import { specField } from "../../facts/pod-case.ts"
import { cardText, words } from "../../phrases.ts"
import { isDeleting, sinceOf, type DiagnosisContext, type Rule, type Subject } from "../../rule.ts"

const cannotScale = defineCause("not/autoscaler-stuck", {
  text: "{{name}} cannot scale its target: {{message}}.",
})
const stabilizing = defineCause("not/autoscaler-patient", {
  text: "{{name}} is waiting for its stabilization window (five minutes by default) before scaling down.",
})
const atMaximum = defineCause("not/autoscaler-limit", {
  text: "More replicas are needed, but {{name}} is limited by maxReplicas: {{max}}.",
})

const missingRequests = defineError("cause/no-requests", {
  pattern: /missing request for (?<resource>\w+)/,
  text: "Autoscaler {{name}} cannot compute utilization, because the Pods have no {{resource}} requests.",
  names: { field: "resources.requests" },
})

const noMetricsCard = cardText("noMetrics", "Cannot scale: {{cause}}")

/** A HorizontalPodAutoscaler whose conditions show that it cannot scale, or that it is holding back a change. */
export const autoscaler: Rule = {
  kinds: ["HorizontalPodAutoscaler"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    if (isDeleting(subject)) return []
    const [stuck] = (["target", "metrics"] as const).flatMap((gate) => stuckAt(gate, subject, ctx))
    if (stuck) return [stuck]
    if (textAt(conditionOf(object, "AbleToScale"), "reason") === "ScaleDownStabilized")
      return [stabilizing({ name }, key)]
    return textAt(conditionOf(object, "ScalingLimited"), "reason") === "TooManyReplicas"
      ? [atMaximum({ name, max: numberAt(object, "spec", "maxReplicas") }, key)]
      : []
  },
}

/** The condition that says whether an autoscaler has passed each gate. */
export const autoscalerConditions = { target: "AbleToScale", metrics: "ScalingActive" } as const

function stuckAt(gate: "target" | "metrics", { object, key, name }: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const condition = conditionOf(object, autoscalerConditions[gate])
  if (textAt(condition, "status") !== "False") return []
  const message = textAt(condition, "message")
  const evidence = (gate === "target" ? targetEvidence : requestEvidence)(object, ctx)
  const cause = message.replace(/^.*: /, "").replace(/ of Pod .*/, "")
  const symptom = cannotScale({ name, message }, key, {
    since: sinceOf(ctx, textAt(condition, "lastTransitionTime")),
    gate,
    // Metrics that are missing for another reason may come from an add-on, or later.
    isWaiting: !evidence,
    word: "<unknown>",
    card: message.includes("unable to compute") ? noMetricsCard({ cause }) : message,
    evidence: () => evidence,
  })
  return [withMeaning(symptom, [missingRequests], object)]
}

const targetOf = (autoscaler: JsonObject, field: string): string => textAt(autoscaler, "spec", "scaleTargetRef", field)

const candidatesFor = (autoscaler: JsonObject, ctx: DiagnosisContext): readonly JsonObject[] =>
  ctx.list(`${targetOf(autoscaler, "kind").toLowerCase()}s`, textAt(autoscaler, "metadata", "namespace"))

function targetEvidence(autoscaler: JsonObject, ctx: DiagnosisContext): Evidence | undefined {
  const [kind, name] = [targetOf(autoscaler, "kind"), targetOf(autoscaler, "name")]
  const existing = candidatesFor(autoscaler, ctx).map(nameOf)
  if (existing.length === 0) return undefined
  const isFound = existing.includes(name)
  return {
    cards: [cardOf(autoscaler), scopeCard(textAt(autoscaler, "metadata", "namespace"))],
    rows: [pair(fact("scaleTargetRef", name), fact(words("all-of", { kind }), listed(existing, name)), isFound)],
    field: fieldOf(autoscaler, `spec.scaleTargetRef.${isFound ? "apiVersion" : "name"}`),
    command: describe(autoscaler),
  }
}

function requestEvidence(autoscaler: JsonObject, ctx: DiagnosisContext): Evidence | undefined {
  const message = textAt(conditionOf(autoscaler, "ScalingActive"), "message")
  const [, resource, container = ""] = /missing request for (\S+) in container (\S+)/.exec(message) ?? []
  const target = candidatesFor(autoscaler, ctx).find((each) => nameOf(each) === targetOf(autoscaler, "name"))
  if (resource === undefined || listAt(target, "spec", "template", "spec", "containers").length === 0) return undefined
  return {
    cards: [cardOf(autoscaler), { kind: "Container", name: container }],
    rows: [pair(fact("Utilization", resource), fact(`requests.${resource}`, undefined), false)],
    field: specField(target as JsonObject, `containers[${container}].resources.requests`, ctx),
    command: describe(autoscaler),
  }
}
