import { conditionOf, nameOf, numberAt, textAt } from "../../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../../core/base/json.ts"
import type { Reason } from "../../../why/contract.ts"
import { controllerOutage } from "../node/components.ts"
import {
  controlledBy,
  isDeleting,
  keyOf,
  reason,
  sinceOf,
  type DiagnosisContext,
  type Diagnosis,
  type Subject,
} from "../../rule.ts"
import { revisionOf } from "../../facts/pods.ts"

/** A Deployment whose rollout is not complete. */
export const rollout: Diagnosis = {
  kinds: ["Deployment"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    if (isDeleting(subject) || isComplete(object)) return []
    const spec = isObject(object["spec"]) ? object["spec"] : {}
    const outage = controllerOutage(ctx, subject)
    const unseen = numberAt(object, "metadata", "generation") > numberAt(object, "status", "observedGeneration")
    return [
      ...(spec["paused"] === true ? [reason("not/paused", { name }, key)] : []),
      ...(outage && unseen
        ? [reason("not/unseen", { name }, key, { since: outage.since, reasons: [outage] })]
        : outage
          ? [outage]
          : []),
      ...(unseen && !outage ? [reason("not/unseen", { name }, key)] : []),
      ...progress(subject, ctx),
    ]
  },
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
  const reasons: Reason[] = []
  if (textAt(condition, "status") === "False")
    reasons.push(
      reason(
        "not/deadline",
        { name, reason: textAt(condition, "reason"), seconds: numberAt(object, "spec", "progressDeadlineSeconds") },
        key,
        { since: sinceOf(ctx, textAt(condition, "lastTransitionTime")) },
      ),
    )
  if (!newest) return reasons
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
    reasons.push(reason("not/rollout", about, keyOf(newest), { since, reasons: below }))
  return [...reasons, ...heldBack(subject, newest, older, ctx)]
}

/** The strategy's limits that keep old Pods running: maxUnavailable and maxSurge, or Recreate. */
function heldBack(
  { object, name, key }: Subject,
  newest: JsonObject,
  older: readonly JsonObject[],
  ctx: DiagnosisContext,
): readonly Reason[] {
  const old = older.reduce((sum, set) => sum + numberAt(set, "spec", "replicas"), 0)
  if (old === 0) return []
  const bound = (field: string): string => valueText(object, "spec", "strategy", "rollingUpdate", field)
  const about = {
    name,
    old,
    present: numberAt(newest, "spec", "replicas"),
    wanted: numberAt(object, "spec", "replicas"),
    maxUnavailable: bound("maxUnavailable"),
    maxSurge: bound("maxSurge"),
  }
  return textAt(object, "spec", "strategy", "type") === "Recreate"
    ? [reason("not/recreate", { name, count: old }, key)]
    : [
        reason("not/bounds", about, key, {
          since: sinceOf(ctx, textAt(conditionOf(object, "Progressing"), "lastUpdateTime")),
        }),
      ]
}

function valueText(object: JsonObject, ...path: readonly string[]): string {
  let value: unknown = object
  for (const step of path) value = isObject(value) ? value[step] : undefined
  return typeof value === "number" ? String(value) : typeof value === "string" ? value : ""
}
