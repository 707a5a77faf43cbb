// What the controllers of Pods have in common: too few Pods, and Pods that are not ready.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { conditionOf, nameOf, textAt, valueAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { defineError, withMeaning, type KnownError } from "../../errors.ts"
import { alone, cardOf, describe, fact, fieldOf, type Evidence, type Field } from "../../evidence.ts"
import { specField, topOwnerOf } from "../../facts/pod-case.ts"
import { isLive } from "../../facts/pods.ts"
import { words } from "../../phrases.ts"
import { bounded, eventsOf, keyOf, sinceOf, type DiagnosisContext, type Subject } from "../../rule.ts"
import { refusalEvidence } from "../access/refusal-evidence.ts"
import { whyRefused } from "../access/request-stages.ts"
import { creationCard } from "../cards.ts"
import { controllerOutage } from "../node/components.ts"

export const tooFewPods = defineCause("not/too-few", {
  text: {
    one: "{{name}} has {{present}} of {{wanted}} desired Pods: {{count}} has not been created.",
    other: "{{name}} has {{present}} of {{wanted}} desired Pods: {{count}} have not been created.",
  },
  gate: "created",
  isWaiting: true,
})
const scaledToZero = defineCause("not/scaled-to-zero", {
  text: "{{kind}} {{name}} is scaled to 0 replicas.",
  gate: "created",
  certainty: "doubtful",
  names: { field: "replicas" },
})
const podNotReady = defineCause("not/pod", {
  text: "{{name}} is not ready.",
})
const creationRefused = defineCause("not/create-refused", {
  text: "The API server rejected the new Pods: {{message}}",
  gate: "created",
})

const refusals: readonly KnownError<unknown>[] = [
  defineError("cause/quota", {
    pattern: /(exceeded|failed) quota: (?<quota>[\w.-]+)/,
    text: "The ResourceQuota {{quota}} does not admit the new Pods.",
  }),
  defineError("cause/limit-range", {
    pattern: /(maximum|minimum) \S+ usage per|limit to request ratio/,
    text: "The new Pods' resources are outside what the namespace's LimitRange allows.",
  }),
  defineError("cause/pod-security", {
    pattern: /violates PodSecurity "(?<level>\w+)/,
    text: "The new Pods do not meet the Pod Security level {{level}} that the namespace enforces.",
  }),
  defineError("cause/webhook-down", {
    pattern: /failed calling webhook "(?<webhook>[^"]+)"/,
    text: "The API server cannot call the admission webhook {{webhook}}, so it rejects the new Pods.",
  }),
  defineError("cause/webhook-denies", {
    pattern: /admission webhook "(?<webhook>[^"]+)" denied/,
    text: "The admission webhook {{webhook}} denies the new Pods.",
  }),
  defineError("cause/admission-policy", {
    pattern: /ValidatingAdmissionPolicy '(?<policy>[^']+)'/,
    text: "The ValidatingAdmissionPolicy {{policy}} denies the new Pods.",
  }),
  defineError("cause/no-account", {
    pattern: /serviceaccount "(?<account>[^"]+)" not found/,
    text: "The new Pods need the ServiceAccount {{account}}, which does not exist.",
    names: { object: "account", value: "account" },
  }),
]
export const isActive = (pod: JsonObject): boolean => isLive(pod as Pod)

/** One field of a workload's spec. */
export function specEvidence(workload: JsonObject, path: string, isWrong = true): Evidence {
  const value = JSON.stringify(valueAt(workload, ["spec", ...path.split(".")]))?.replaceAll('"', "")
  return {
    cards: [cardOf(workload)],
    rows: [alone(fact(path.replace(/.*\./, ""), value), isWrong)],
    field: fieldOf(workload, `spec.${path}`),
    command: describe(workload),
  }
}

/** Empty if the workload wants Pods, or has no number of replicas. */
export function withoutReplicas(workload: JsonObject): readonly Reason[] {
  if (valueAt(workload, ["spec", "replicas"]) !== 0) return []
  const about = { kind: textAt(workload, "kind"), name: nameOf(workload) }
  return [scaledToZero(about, keyOf(workload), { evidence: () => specEvidence(workload, "replicas") })]
}

/** Pods that are not ready, each with its own reasons. */
export function unready(pods: readonly JsonObject[], ctx: DiagnosisContext): readonly Reason[] {
  const waiting = pods.filter((pod) => textAt(conditionOf(pod, "Ready"), "status") !== "True")
  return bounded(waiting, (pod) => [
    podNotReady({ name: nameOf(pod), phase: textAt(pod, "status", "phase") }, keyOf(pod), {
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
  if (message === "") return []
  const symptom = creationRefused({ message, count: refused?.count ?? 1 }, key, {
    since: sinceOf(ctx, textAt(failure, "lastTransitionTime"), refused?.last ?? ""),
    reasons: request ? whyRefused(request) : [],
    card: creationCard(message),
    word: words("refused"),
    evidence() {
      const fieldAt = (path: string): Field => specField(object, path.replace(/^spec\.?/, ""), ctx)
      return refusalEvidence(
        message,
        { card: cardOf(topOwnerOf(object, ctx)), namespace: subject.namespace, fieldAt },
        ctx,
      )
    },
  })
  return [withMeaning(symptom, refusals, subject)]
}
