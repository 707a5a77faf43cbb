import { isReady, type Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { allClaimsOf } from "../../../../core/api/rules/volume-matching.ts"
import { conditionOf, textAt } from "../../../../core/base/json-path.ts"
import { causeOnCard } from "../../card.ts"
import { defineCause, type Details, type Reason } from "../../cause.ts"
import { withMeaning } from "../../errors.ts"
import { alone, cardOf, describe, fact, pair } from "../../evidence.ts"
import { containerField, errorEvidence, podCaseOf, specField, type PodCase } from "../../facts/pod-case.ts"
import { podKey } from "../../facts/pods.ts"
import { words, type Words } from "../../phrases.ts"
import { eventsOf, isDeleting, sinceOf, type Rule, type Subject } from "../../rule.ts"
import { notFoundCard } from "../cards.ts"
import { volumeWaits } from "../storage/attachments.ts"
import { containerReasons, hasSandbox, setUpGate } from "./containers.ts"
import { failedPod } from "./failed-pod.ts"
import { imageEvidence } from "./image.ts"
import { lostNode } from "./lost-node.ts"
import { beingKilled } from "./probes.ts"
import { volumeSourceErrors } from "./sources.ts"
import { volumeEvidence } from "./volumes.ts"

const readinessGate = defineCause("not/readiness-gate", {
  text: "{{name}} has a readiness gate, and its condition {{condition}} is not True.",
  gate: "ready",
})
const setUpFails = defineCause("not/start-fails", {
  text: {
    one: "The kubelet on {{node}} cannot start {{name}}: {{message}}",
    other: "The kubelet on {{node}} cannot start {{name}} after {{count}} attempts: {{message}}",
  },
})
export const starting = defineCause("not/starting", {
  text: {
    default: "The kubelet on {{node}} is starting {{name}}.",
    pulling: "The kubelet on {{node}} is pulling an image for {{name}}: {{message}}",
  },
  role: "vague",
  isWaiting: true,
})

/**
 * Why a scheduled Pod is not working: for example, its Node is gone, it has failed, or its volumes, containers or
 * readiness gates are not ready. A kubelet that is not reporting is a reason even if the Pod still appears ready.
 */
export const boundPod: Rule = {
  kinds: ["Pod"],
  reasons(subject, ctx) {
    const pod = subject.object as Pod
    if (!pod.spec.nodeName || isDeleting(subject)) return []
    const it = podCaseOf(pod, ctx)
    // Until the control plane marks the node, the card shows what the Pod's last status says.
    const lost = lostNode(pod, ctx).map((each) => ({
      ...each,
      card: each.card ?? causeOnCard(subject.key, containerReasons(pod, ctx))?.card,
    }))
    if (lost.length > 0 || pod.status.phase === "Succeeded") return lost
    if (pod.status.phase === "Failed") return failedPod(it)
    if (isReady(pod))
      return [...(pod.spec.initContainers ?? []), ...pod.spec.containers].flatMap((container) =>
        beingKilled({ ...it, container }),
      )
    const start = setUp(it, subject)
    // An init container also waits while a volume or the sandbox fails.
    const own = !start.isWaiting && !hasSandbox(pod) ? [] : [...containerReasons(pod, ctx), ...unmetGates(it)]
    const found = [...volumeWaits(subject, ctx), ...own]
    return found.length > 0 ? found : [start]
  },
}

/** Readiness gates whose conditions are not yet True. */
function unmetGates({ pod, ctx }: PodCase): readonly Reason[] {
  return (pod.spec.readinessGates ?? []).flatMap(({ conditionType: condition }) => {
    const status = textAt(conditionOf(pod, condition), "status")
    if (status === "True") return []
    return readinessGate({ name: pod.metadata.name, condition }, podKey(pod), {
      since: sinceOf(ctx, textAt(conditionOf(pod, condition), "lastTransitionTime")),
      evidence: () => ({
        cards: [cardOf(pod), { kind: "status", name: "" }],
        rows: [pair(fact("readinessGates", condition), fact(condition, status), false)],
        field: specField(pod, "readinessGates", ctx),
        command: describe(pod),
      }),
    })
  })
}

/**
 * The reason for a Pod that is not ready although no container reports a problem. The kubelet must still be mounting
 * volumes, creating the sandbox or pulling images, and the Pod's Events show any failure.
 */
function setUp(it: PodCase, subject: Subject): Reason {
  const { pod, ctx } = it
  const about = { name: subject.name, node: pod.spec.nodeName ?? "" }
  const last = eventsOf(ctx, subject).findLast((event) =>
    ["FailedMount", "FailedCreatePodSandBox", "Pulling", "Pulled"].includes(event.reason),
  )
  const since = sinceOf(ctx, last?.last ?? textAt(conditionOf(pod, "PodScheduled"), "lastTransitionTime"))
  if (!last?.reason.startsWith("Failed")) {
    const pulling = last?.reason === "Pulling" && { context: "pulling", message: last.message }
    const onPath: Details =
      pulling || hasSandbox(pod) ? { gate: "image", evidence: () => imageEvidence(it) } : { gate: setUpGate(pod) }
    return starting({ ...about, ...pulling }, subject.key, { since, ...onPath })
  }
  const { message, count, first } = last
  const details: Details = /sandbox/i.test(message)
    ? sandboxFailure(it, message)
    : {
        gate: "volumes",
        card: missingClaimCard(it),
        evidence: () => volumeEvidence(it, message) ?? errorEvidence(it, message),
      }
  const symptom = setUpFails({ ...about, message, count }, subject.key, { since: sinceOf(it.ctx, first), ...details })
  return withMeaning(symptom, volumeSourceErrors, it)
}

/** The scheduler would have noticed, so this is a Pod that names its own node. */
function missingClaimCard({ pod, ctx }: PodCase): Words | undefined {
  const name = allClaimsOf(pod).find((each) => !ctx.object(`persistentvolumeclaims/${pod.metadata.namespace}/${each}`))
  return name === undefined ? undefined : notFoundCard({ kind: "PersistentVolumeClaim", name })
}

/** The sandbox counts against the Pod's memory limit, which a unit such as `128m` makes a fraction of a byte. */
function sandboxFailure(it: PodCase, message: string): Details {
  const limit = String(it.container.resources?.limits?.["memory"] ?? "")
  return {
    gate: "network",
    onPath: /^\d{1,5}m$/.test(limit) ? words("millibytes", { limit, meant: limit.replace("m", "Mi") }) : undefined,
    evidence() {
      const error = errorEvidence(it, message)
      if (!error || !message.includes("OOM-killed")) return error
      const rows = [alone(fact("limits.memory", limit), true), ...error.rows]
      return { ...error, rows, field: containerField(it, "resources.limits.memory") }
    },
  }
}
