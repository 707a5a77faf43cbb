import type { Container, ContainerStatus, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { alone, cardOf, describe, fact, fieldOf, type Card, type Evidence, type Field } from "../evidence.ts"
import { words } from "../phrases.ts"
import { eventsOf, type DiagnosisContext, type EventSummary } from "../rule.ts"

/** A Pod, and the container that a cause or a gate is about. */
export interface PodCase {
  readonly pod: Pod
  readonly container: Container
  readonly ctx: DiagnosisContext
}

/** For what is about the whole Pod. */
export const podCaseOf = (pod: Pod, ctx: DiagnosisContext): PodCase => ({
  pod,
  container: pod.spec.containers[0] as Container,
  ctx,
})

export const containerCard = ({ container }: PodCase): Card => ({ kind: "Container", name: container.name })

/** The status that the kubelet last reported for a container. */
export const statusOf = ({ pod: { status }, container }: Omit<PodCase, "ctx">): ContainerStatus | undefined =>
  [status.initContainerStatuses, status.containerStatuses, status.ephemeralContainerStatuses]
    .flat()
    .find((each) => each?.name === container.name)

/** The Pod's Events without those of its other containers. */
export const containerEvents = ({ pod, container, ctx }: PodCase): readonly EventSummary[] =>
  eventsOf(ctx, { object: pod, namespace: pod.metadata.namespace ?? "" }).filter((event) =>
    ["", container.name].includes(event.container),
  )

/** For a cause of which nothing is known but a component's error. */
export const errorEvidence = ({ pod }: PodCase, message: string): Evidence | undefined =>
  message === ""
    ? undefined
    : { cards: [cardOf(pod)], rows: [alone(fact(words("error"), message), true)], command: describe(pod) }

/** Where each kind of workload has its Pods' spec. */
const specPaths: Readonly<Record<string, string>> = {
  CronJob: "spec.jobTemplate.spec.template.spec",
  DaemonSet: "spec.template.spec",
  Deployment: "spec.template.spec",
  Job: "spec.template.spec",
  ReplicaSet: "spec.template.spec",
  ReplicationController: "spec.template.spec",
  StatefulSet: "spec.template.spec",
}

/** The workload that an object belongs to in the end, or the object itself. `levels` guards against a cycle of owners. */
export function topOwnerOf(object: JsonObject, ctx: DiagnosisContext, levels = 2): JsonObject {
  const reference = listAt(object, "metadata", "ownerReferences").find(({ controller }) => controller === true)
  const [kind, namespace] = [textAt(reference, "kind"), textAt(object, "metadata", "namespace")]
  const owner = kind in specPaths && ctx.object(`${kind.toLowerCase()}s/${namespace}/${textAt(reference, "name")}`)
  return owner && levels > 0 ? topOwnerOf(owner, ctx, levels - 1) : object
}

/** A field of a Pod's spec, in the manifest that its author has written. `object` is the Pod, or what creates it. */
export function specField(object: JsonObject, path: string, ctx: DiagnosisContext): Field {
  const owner = topOwnerOf(object, ctx)
  return fieldOf(owner, [specPaths[textAt(owner, "kind")] ?? "spec", path].filter(Boolean).join("."))
}

export function containerField({ pod, container, ctx }: PodCase, path: string): Field {
  const list = pod.spec.initContainers?.includes(container) ? "initContainers" : "containers"
  return specField(pod, [`${list}[${container.name}]`, path].filter(Boolean).join("."), ctx)
}
