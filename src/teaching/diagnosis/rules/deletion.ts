import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { listAt, nameOf, numberAt, textAt, textsAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { cleanupFinalizer } from "../../../kubernetes/controllers/cloud/service.ts"
import { defineCause, type Reason } from "../cause.ts"
import { podsUsing } from "../facts/pods.ts"
import { cardText } from "../phrases.ts"
import {
  bounded,
  clockAt,
  isDeleting,
  keyOf,
  sinceOf,
  type DiagnosisContext,
  type Rule,
  type Subject,
} from "../rule.ts"
import { lastSyncError } from "./network/load-balancer.ts"
import { cloudObstacles } from "./node/cloud.ts"
import { componentOutage } from "./node/components.ts"
import { missingHeartbeats } from "./node/node-not-ready.ts"
import { lostNodeCard } from "./pod/lost-node.ts"

const balancerCleanup = defineCause("not/load-balancer-cleanup", {
  text: "The finalizer {{finalizer}} keeps {{name}} until the service controller has deleted its load balancer.",
  isWaiting: true,
})
const claimInUse = defineCause("not/claim-in-use", {
  text: "The finalizer {{finalizer}} keeps {{name}} while a Pod uses it: {{pods}}.",
})
const heldByFinalizer = defineCause("not/finalizer", {
  text: {
    default:
      "Deletion of {{name}} is blocked until the finalizer {{finalizer}} is removed, normally by the controller that added it.",
    foreground_one: "{{name}} is in foreground deletion: the garbage collector must delete {{count}} dependent first.",
    foreground_other:
      "{{name}} is in foreground deletion: the garbage collector must delete {{count}} dependents first.",
    orphan: "{{name}} is being deleted: the garbage collector must orphan its dependents first.",
  },
})
const dependentLeft = defineCause("not/dependent", {
  text: "{{kind}} {{name}} still exists.",
  isWaiting: true,
})
const awaitsKubelet = defineCause("not/last-word", {
  text: "{{name}} stays Terminating until the kubelet on {{node}} confirms that its containers have stopped. That kubelet is not reporting.",
})
const inGracePeriod = defineCause("not/grace", {
  text: "{{name}} is terminating. Its grace period of {{seconds}} s ends at {{until}}.",
  isWaiting: true,
})
const beingStopped = defineCause("not/stopping", {
  text: "The grace period of {{name}} has expired. The kubelet on {{node}} is killing its containers.",
  isWaiting: true,
})

const finalizersCard = cardText("awaitsFinalizers", {
  one: "Waits for finalizer {{names}}",
  other: "Waits for finalizers {{names}}",
})

/** The finalizers that the garbage collector removes. Others belong to their own controllers. */
const garbageCollectorFinalizers: readonly string[] = ["foregroundDeletion", "orphan"]

/** An object that is marked for deletion but still exists, because a finalizer or its kubelet has not finished. */
export const deletion: Rule = {
  kinds: "all",
  reasons(subject, ctx) {
    if (!isDeleting(subject)) return []
    const finalizers = textsAt(subject.object, "metadata", "finalizers")
    const held = finalizers.flatMap((finalizer) => heldBy(subject, finalizer, ctx))
    // A Pod waits for its containers first, and its card says what holds those up.
    if (subject.kind.kind === "Pod") return [...held, ...kubeletConfirmation(subject, ctx)]
    const card = finalizersCard({ count: finalizers.length, names: finalizers.join(", ") })
    return held.map((each) => ({ ...each, card }))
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
    return [balancerCleanup({ name, finalizer }, key, { since, reasons })]
  }
  const users = finalizer === "kubernetes.io/pvc-protection" ? podsUsing(ctx, subject.namespace, name) : []
  const pods = users.flatMap(({ metadata, spec }) => (spec.nodeName ? [metadata.name] : [])).join(", ")
  if (pods !== "")
    return [
      claimInUse({ name, finalizer, pods }, key, {
        since,
        isInconclusive: users.every((object) => isDeleting({ object })),
      }),
    ]
  if (!garbageCollectorFinalizers.includes(finalizer)) return [heldByFinalizer({ name, finalizer }, key, { since })]
  const outage = componentOutage(ctx, "kube-controller-manager")
  const left = finalizer === "orphan" ? [] : dependents(subject, ctx)
  const below = [
    ...(outage ? [outage] : []),
    ...bounded(left, (each) => [
      dependentLeft({ name: nameOf(each), kind: textAt(each, "kind") }, keyOf(each), {
        reasons: ctx.blockersOf(keyOf(each)),
      }),
    ]),
  ]
  return [
    heldByFinalizer(
      { name, finalizer, count: left.length, context: finalizer === "orphan" ? "orphan" : "foreground" },
      key,
      { since, reasons: below, isWaiting: true },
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
  if (silent.length > 0)
    return [awaitsKubelet({ name, node }, key, { since, reasons: silent, card: lostNodeCard(object as Pod, ctx) })]
  const until = sinceOf(ctx, textAt(object, "metadata", "deletionTimestamp"))
  const grace = numberAt(object, "metadata", "deletionGracePeriodSeconds")
  if (until !== undefined && ctx.now < until)
    return [inGracePeriod({ name, node, seconds: grace, until: clockAt(ctx, until) }, key, { since })]
  return [beingStopped({ name, node }, key, { since })]
}
