import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { listAt, nameOf, numberAt, textAt } from "../../../core/base/json-path.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { cleanupFinalizer } from "../../../kubernetes/controllers/cloud/service.ts"
import { cloudObstacles, lastSyncError } from "./node/cloud.ts"
import type { Reason } from "../../why/contract.ts"
import { missingHeartbeats } from "./node/node-not-ready.ts"
import { componentOutage } from "./node/components.ts"
import {
  bounded,
  clockAt,
  isDeleting,
  keyOf,
  reason,
  sinceOf,
  type DiagnosisContext,
  type Diagnosis,
  type Subject,
} from "../rule.ts"
import { podsUsing } from "./storage/claims.ts"

/** The finalizers that the garbage collector removes. Others belong to their own controllers. */
const garbageCollectorFinalizers: readonly string[] = ["foregroundDeletion", "orphan"]

/** An object that is marked for deletion but still exists, because a finalizer or its kubelet has not finished. */
export const deletion: Diagnosis = {
  kinds: "all",
  reasons(subject, ctx) {
    if (!isDeleting(subject)) return []
    const finalizers = subject.object["metadata"] as { readonly finalizers?: readonly string[] }
    const held = (finalizers.finalizers ?? []).flatMap((finalizer) => heldBy(subject, finalizer, ctx))
    return [...held, ...(subject.kind.kind === "Pod" ? kubeletConfirmation(subject, ctx) : [])]
  },
}

/** When deletion was requested: the deletionTimestamp minus the grace period. */
function deletionRequestedAt({ object }: Subject, ctx: DiagnosisContext): Micros | undefined {
  const until = sinceOf(ctx, textAt(object, "metadata", "deletionTimestamp"))
  return until === undefined
    ? undefined
    : (Math.max(0, until - seconds(numberAt(object, "metadata", "deletionGracePeriodSeconds"))) as Micros)
}

function heldBy(subject: Subject, finalizer: string, ctx: DiagnosisContext): readonly Reason[] {
  const { key, name } = subject
  const since = deletionRequestedAt(subject, ctx)
  if (finalizer === cleanupFinalizer) {
    const reasons = [...cloudObstacles(ctx), ...lastSyncError(subject, ctx)]
    return [reason("not/load-balancer-cleanup", { name, finalizer }, key, { since, reasons })]
  }
  const users = finalizer === "kubernetes.io/pvc-protection" ? podsUsing(ctx, subject.namespace, name) : []
  const pods = users.flatMap(({ metadata, spec }) => (spec.nodeName ? [metadata.name] : [])).join(", ")
  if (pods !== "") return [reason("not/claim-in-use", { name, finalizer, pods }, key, { since })]
  if (!garbageCollectorFinalizers.includes(finalizer))
    return [reason("not/finalizer", { name, finalizer }, key, { since })]
  const outage = componentOutage(ctx, "kube-controller-manager")
  const left = finalizer === "orphan" ? [] : dependents(subject, ctx)
  const below = [
    ...(outage ? [outage] : []),
    ...bounded(left, (each) => [
      reason("not/dependent", { name: nameOf(each), kind: textAt(each, "kind") }, keyOf(each), {
        reasons: ctx.blockersOf(keyOf(each)),
      }),
    ]),
  ]
  return [
    reason(
      "not/finalizer",
      { name, finalizer, count: left.length, context: finalizer === "orphan" ? "orphan" : "foreground" },
      key,
      { since, reasons: below },
    ),
  ]
}

/**
 * The dependents of built-in kinds that block the subject's deletion, because their owner reference sets
 * `blockOwnerDeletion`.
 */
function dependents({ object, namespace }: Subject, ctx: DiagnosisContext): readonly JsonObject[] {
  const uid = textAt(object, "metadata", "uid")
  return deletableResources()
    .flatMap((plural) => ctx.list(plural, namespace))
    .filter((each) =>
      listAt(each, "metadata", "ownerReferences").some(
        (owner) => owner["uid"] === uid && owner["blockOwnerDeletion"] === true,
      ),
    )
}

const deletableResources = (): readonly string[] =>
  builtinRegistry.kinds.filter(({ view, verbs }) => !view && verbs.includes("delete")).map(({ plural }) => plural)

/**
 * Why a terminating Pod is still waiting for its kubelet. A scheduled Pod is removed only after the kubelet confirms
 * that its containers have stopped.
 */
function kubeletConfirmation(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const { object, key, name } = subject
  const node = textAt(object, "spec", "nodeName")
  if (node === "") return []
  const since = deletionRequestedAt(subject, ctx)
  const silent = ctx.object(`nodes/${node}`) ? missingHeartbeats(ctx, node) : []
  if (silent.length > 0) return [reason("not/last-word", { name, node }, key, { since, reasons: silent })]
  const until = sinceOf(ctx, textAt(object, "metadata", "deletionTimestamp"))
  const grace = numberAt(object, "metadata", "deletionGracePeriodSeconds")
  if (until !== undefined && ctx.now < until)
    return [reason("not/grace", { name, node, seconds: grace, until: clockAt(ctx, until) }, key, { since })]
  return [reason("not/stopping", { name, node }, key, { since })]
}
