import { conditionOf, nameOf, numberAt, textAt, valueAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { revisionOf } from "../../facts/pods.ts"
import { cardText, type Words } from "../../phrases.ts"
import { controlledBy, isDeleting, keyOf, sinceOf, type DiagnosisContext, type Rule, type Subject } from "../../rule.ts"
import { creationCard } from "../cards.ts"
import { controllerOutage } from "../node/components.ts"
import { specEvidence, whyNotCreated } from "./missing-pods.ts"

const paused = defineCause("not/paused", {
  text: "The rollout of {{name}} is paused. Continue it with kubectl rollout resume.",
  certainty: "doubtful",
  isTelling: true,
})
const notObserved = defineCause("not/unseen", {
  text: "The Deployment controller has not yet observed the latest spec of {{name}}.",
  isWaiting: true,
})
const pastDeadline = defineCause("not/deadline", {
  text: "The rollout of {{name}} exceeded its progress deadline of {{seconds}} s ({{reason}}). The controller keeps trying.",
  role: "effect",
})
const rollingOut = defineCause("not/rollout", {
  text: "The newest ReplicaSet, {{set}}, has {{ready}} of {{wanted}} Pods ready.",
  role: "vague",
  isWaiting: true,
})
const recreating = defineCause("not/recreate", {
  text: {
    one: "{{name}} uses the Recreate strategy, so {{count}} old Pod must terminate first.",
    other: "{{name}} uses the Recreate strategy, so {{count}} old Pods must terminate first.",
  },
  role: "effect",
})
const withinBounds = defineCause("not/bounds", {
  text: "Old Pods remaining: {{old}}. With replicas {{wanted}}, maxUnavailable {{maxUnavailable}} and maxSurge {{maxSurge}}, the rollout must wait for new Pods to become available.",
  role: "effect",
})

const timedOutCard = cardText("rolloutTimedOut", "Rollout timed out")

/** A Deployment whose rollout is not complete. */
export const rollout: Rule = {
  kinds: ["Deployment"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    if (isDeleting(subject) || isComplete(object)) return []
    const outage = controllerOutage(ctx, subject)
    const unseen = numberAt(object, "metadata", "generation") > numberAt(object, "status", "observedGeneration")
    return [
      ...whilePaused(subject),
      ...(outage && unseen
        ? [notObserved({ name }, key, { since: outage.since, reasons: [outage] })]
        : outage
          ? [outage]
          : []),
      ...(unseen && !outage ? [notObserved({ name }, key)] : []),
      ...progress(subject, ctx),
    ]
  },
}

export const whilePaused = ({ object, key, name }: Subject): readonly Reason[] =>
  valueAt(object, ["spec", "paused"]) === true
    ? [paused({ name }, key, { evidence: () => specEvidence(object, "paused") })]
    : []

/** Its ReplicaSet reports why it cannot create Pods, and the Deployment repeats that in a condition. */
function failureCard(deployment: JsonObject): Words | undefined {
  const failure = conditionOf(deployment, "ReplicaFailure")
  return textAt(failure, "status") === "True" ? creationCard(textAt(failure, "message")) : undefined
}

function isComplete(object: JsonObject): boolean {
  const desired = numberAt(object, "spec", "replicas")
  const isAll = (field: string): boolean => numberAt(object, "status", field) === desired
  return (
    numberAt(object, "status", "observedGeneration") >= numberAt(object, "metadata", "generation") &&
    isAll("replicas") &&
    isAll("updatedReplicas") &&
    isAll("readyReplicas") &&
    isAll("availableReplicas")
  )
}

/** The rollout's progress, what blocks its newest ReplicaSet, and why old Pods remain. */
function progress(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const { object, key, name } = subject
  const sets = controlledBy(ctx, "replicasets", subject).toSorted((a, b) => revisionOf(b) - revisionOf(a))
  const [newest, ...older] = sets
  const condition = conditionOf(object, "Progressing")
  const since = sinceOf(ctx, textAt(condition, "lastUpdateTime"))
  const message = textAt(condition, "message")
  const reasons: Reason[] = []
  if (textAt(condition, "status") === "False")
    reasons.push(
      pastDeadline(
        { name, reason: textAt(condition, "reason"), seconds: numberAt(object, "spec", "progressDeadlineSeconds") },
        key,
        {
          since: sinceOf(ctx, textAt(condition, "lastTransitionTime")),
          card: failureCard(object) ?? (message.includes("timed out") ? timedOutCard({}) : message),
        },
      ),
    )
  if (!newest) return [...reasons, ...(failureCard(object) ? whyNotCreated(subject, ctx) : [])]
  const desired = numberAt(object, "spec", "replicas")
  const about = {
    name,
    set: nameOf(newest),
    wanted: desired,
    ready: numberAt(newest, "status", "readyReplicas"),
    present: numberAt(newest, "spec", "replicas"),
  }
  const below = ctx.blockersOf(keyOf(newest))
  if (about.ready < desired || below.length > 0)
    reasons.push(rollingOut(about, key, { since, reasons: below, card: failureCard(object) }))
  return [...reasons, ...strategyLimits(subject, newest, older, ctx)]
}

/** The strategy's limits that keep old Pods running: maxUnavailable and maxSurge, or Recreate. */
function strategyLimits(
  { object, name, key }: Subject,
  newest: JsonObject,
  older: readonly JsonObject[],
  ctx: DiagnosisContext,
): readonly Reason[] {
  const old = older.reduce((sum, set) => sum + numberAt(set, "spec", "replicas"), 0)
  if (old === 0) return []
  const bound = (field: string): string =>
    String((valueAt(object, ["spec", "strategy", "rollingUpdate", field]) as string | number | undefined) ?? "")
  const about = {
    name,
    old,
    present: numberAt(newest, "spec", "replicas"),
    wanted: numberAt(object, "spec", "replicas"),
    maxUnavailable: bound("maxUnavailable"),
    maxSurge: bound("maxSurge"),
  }
  return textAt(object, "spec", "strategy", "type") === "Recreate"
    ? [recreating({ name, count: old }, key)]
    : [
        withinBounds(about, key, {
          since: sinceOf(ctx, textAt(conditionOf(object, "Progressing"), "lastUpdateTime")),
        }),
      ]
}
