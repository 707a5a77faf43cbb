// A Pod that has ended for good.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { defineError, withMeaning, type KnownError } from "../../errors.ts"
import { alone, cardOf, describe, fact, type Evidence, type Field } from "../../evidence.ts"
import { containerField, errorEvidence, specField, type PodCase } from "../../facts/pod-case.ts"
import { podKey } from "../../facts/pods.ts"
import type { GateName } from "../../gates.ts"
import { firstSentence } from "../cards.ts"
import { containerReasons, setUpGate } from "./containers.ts"

const podFailed = defineCause("not/failed", {
  text: "{{name}} has failed and will not be restarted: {{reason}}. {{message}}",
})

const evictions: readonly KnownError<PodCase>[] = [
  defineError("cause/empty-dir-full", {
    pattern: /EmptyDir volume "(?<volume>[^"]+)" exceeds/i,
    text: "{{name}} was evicted, because its emptyDir volume {{volume}} grew beyond its size limit.",
    evidence: ({ pod, ctx }, { volume }) =>
      failureEvidence(pod, specField(pod, `volumes[${volume}].emptyDir.sizeLimit`, ctx)),
  }),
  defineError("cause/evicted", {
    pattern: /low on resource: (?<resource>[\w-]+)/,
    text: "{{name}} was evicted, because its node was short of {{resource}}.",
    evidence: (it, { resource }) => failureEvidence(it.pod, containerField(it, `resources.requests[${resource}]`)),
  }),
]

export function failedPod(it: PodCase): readonly Reason[] {
  const { pod, ctx } = it
  const { reason: why = "", message = "" } = pod.status
  const ofContainers = containerReasons(pod, ctx)
  const gate = firstUnproven(pod)
  const field = why === "DeadlineExceeded" ? specField(pod, "activeDeadlineSeconds", ctx) : undefined
  const symptom = podFailed({ name: pod.metadata.name, reason: why || "Error", message }, podKey(pod), {
    gate,
    // Unless the kubelet has ended the Pod as a whole, this only follows from the end of a container.
    role: why === "" && ofContainers.length > 0 ? "effect" : undefined,
    card: firstSentence(message),
    evidence: () => (why === "" || gate === "kubelet" ? errorEvidence(it, message) : failureEvidence(pod, field)),
  })
  return [withMeaning(symptom, evictions, it), ...ofContainers]
}

/** How far a Pod had got when it failed, as at a deadline or an eviction. */
function firstUnproven(pod: Pod): GateName {
  const { containerStatuses = [], initContainerStatuses = [], podIP } = pod.status
  // A kubelet that does not admit a Pod reports no container.
  if (containerStatuses.length === 0) return "kubelet"
  if (containerStatuses.some(({ imageID }) => imageID)) return "running"
  if (initContainerStatuses.some(({ state }) => state?.terminated?.exitCode !== 0) && podIP) return "init"
  return podIP ? "image" : setUpGate(pod)
}

const failureEvidence = (pod: Pod, field: Field | undefined): Evidence => ({
  cards: [cardOf(pod)],
  rows: [alone(fact(pod.status.reason ?? "", pod.status.message), true)],
  field,
  command: describe(pod),
})
