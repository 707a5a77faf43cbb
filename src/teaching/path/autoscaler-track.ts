import { conditionOf, listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { DiagnosisContext } from "../diagnosis/rule.ts"
import type { Evidence, Gate, Track } from "./contract.ts"
import { cardOf, describe, fact, fieldOf, listed, pair, scopeCard, upToEnd, words, wordsOf } from "../diagnosis/evidence.ts"
import { specField } from "../diagnosis/facts/pod-case.ts"

/** Whether a HorizontalPodAutoscaler finds its workload, and can compute its usage. Empty if there is no such object. */
export function autoscalerTrack(key: string, ctx: DiagnosisContext): readonly Track[] {
  const autoscaler = ctx.object(key)
  if (!autoscaler) return []
  const name = nameOf(autoscaler)
  const cause = ctx.blockersOf(key).find(({ say }) => say === "not/autoscaler-stuck")
  const gate = (gateName: "target" | "metrics", type: string): Gate => {
    const condition = conditionOf(autoscaler, type)
    if (textAt(condition, "status") === "True")
      return { name: gateName, state: "passed", sentences: [words("autoscaler-passed", { name, context: gateName })] }
    const evidence = condition && (gateName === "target" ? targetEvidence : requestEvidence)(autoscaler, ctx)
    return {
      name: gateName,
      // Metrics that are missing for another reason may come from an add-on, or later.
      state: evidence ? "stopped" : "waiting",
      word: "<unknown>",
      sentences: [cause ? wordsOf(cause) : words("no-answer-yet")],
      evidence,
    }
  }
  const gates = upToEnd([gate("target", "AbleToScale"), gate("metrics", "ScalingActive")])
  return [{ id: key, subject: "autoscaler", label: `Autoscaler ${name}`, gates }]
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
