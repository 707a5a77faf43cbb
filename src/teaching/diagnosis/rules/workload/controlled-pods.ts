import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { conditionOf, nameOf, numberAt, textAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { alone, cardOf, fact, kubectl, type Evidence } from "../../evidence.ts"
import { podKey } from "../../facts/pods.ts"
import { cardText } from "../../phrases.ts"
import { lastingCause } from "../../root-causes.ts"
import { bounded, controlledBy, isDeleting, keyOf, type DiagnosisContext, type Rule, type Subject } from "../../rule.ts"
import { isActive, specEvidence, tooFewPods, unready, whyNotCreated } from "./missing-pods.ts"

const createdInOrder = defineCause("not/in-order", {
  text: "Pods are created in order. The next one is created when {{name}} is ready.",
  role: "effect",
  isWaiting: true,
})
const oldRevision = defineCause("not/old-revision", {
  text: "{{name}} still has an earlier revision of the template. A StatefulSet does not replace a Pod that is not ready, so delete the Pod.",
})
const heldBack = defineCause("not/partition", {
  text: "{{name}} has the partition {{partition}}, so Pods with a lower ordinal keep the old template.",
})

const awaitsOldPod = defineCause("not/old-pod", {
  text: "StatefulSet {{name}} starts no replacement for {{pod}} until the old Pod is known to be gone. Two Pods of one name could write to the same volume.",
  card: cardText("oldPod", "No new {{pod}} starts until the old one is known to be gone"),
  gate: "created",
  role: "final",
})

/** A ReplicaSet or StatefulSet with too few ready Pods: some have not been created, or are not ready. */
export const replicaSetPods: Rule = {
  kinds: ["ReplicaSet", "ReplicationController", "StatefulSet"],
  reasons(subject, ctx) {
    if (isDeleting(subject)) return []
    const { object, key, name } = subject
    const desired = numberAt(object, "spec", "replicas")
    const pods = controlledBy(ctx, "pods", subject).filter(isActive)
    const missing = desired - pods.length
    return [
      ...(missing > 0
        ? [
            tooFewPods({ name, wanted: desired, count: missing, present: pods.length }, key, {
              reasons: [...oldPodsInTheWay(subject, ctx), ...inOrder(subject, pods), ...whyNotCreated(subject, ctx)],
            }),
          ]
        : []),
      ...unready(pods, ctx),
      ...stuckOnOldRevision(subject, pods),
      ...heldByPartition(subject),
    ]
  },
}

/**
 * The reason that names the unready Pod which a StatefulSet is waiting for. A StatefulSet creates its Pods one at a
 * time, unless its `podManagementPolicy` is Parallel.
 */
function inOrder({ object }: Subject, pods: readonly JsonObject[]): readonly Reason[] {
  const first =
    textAt(object, "spec", "podManagementPolicy") === "OrderedReady"
      ? pods.find((pod) => textAt(conditionOf(pod, "Ready"), "status") !== "True")
      : undefined
  const evidence = (): Evidence => specEvidence(object, "podManagementPolicy", false)
  return first ? [createdInOrder({ name: nameOf(first) }, keyOf(first), { evidence })] : []
}

/** Two Pods of one name could corrupt their volume, so a StatefulSet never replaces one that may still be running. */
function oldPodsInTheWay(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const { kind, key, name, namespace } = subject
  if (kind.kind !== "StatefulSet") return []
  const terminating = (controlledBy(ctx, "pods", subject) as readonly Pod[]).filter((pod) =>
    isDeleting({ object: pod }),
  )
  return bounded(terminating, (pod) => {
    const about = { name, pod: pod.metadata.name, node: pod.spec.nodeName ?? "" }
    const reasons = ctx.blockersOf(podKey(pod))
    if (!lastingCause(reasons)) return []
    const evidence = (): Evidence => ({
      cards: [cardOf(pod)],
      rows: [
        alone(fact("deletionTimestamp", pod.metadata.deletionTimestamp), true),
        alone(fact("nodeName", about.node)),
      ],
      command: kubectl(`get pod ${about.pod} -o wide`, namespace),
    })
    return [awaitsOldPod(about, key, { since: reasons[0]?.since, reasons, evidence })]
  })
}

/** A StatefulSet with ordered Pods waits for a broken one even after its template has been repaired. */
function stuckOnOldRevision({ object }: Subject, pods: readonly JsonObject[]): readonly Reason[] {
  const revision = textAt(object, "status", "updateRevision")
  if (revision === "" || textAt(object, "spec", "podManagementPolicy") !== "OrderedReady") return []
  const stuck = pods.find((pod) => {
    const own = textAt(pod, "metadata", "labels", "controller-revision-hash")
    return own !== revision && textAt(conditionOf(pod, "Ready"), "status") !== "True"
  })
  return stuck ? [oldRevision({ name: nameOf(stuck) }, keyOf(stuck))] : []
}

function heldByPartition({ object, key, name }: Subject): readonly Reason[] {
  const partition = numberAt(object, "spec", "updateStrategy", "rollingUpdate", "partition")
  const isUpdating = textAt(object, "status", "updateRevision") !== textAt(object, "status", "currentRevision")
  return partition > 0 && isUpdating ? [heldBack({ name, partition }, key)] : []
}
