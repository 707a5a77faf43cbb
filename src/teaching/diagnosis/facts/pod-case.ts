import type { Container, ContainerStatus, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { Reason } from "../../why/contract.ts"
import type { DiagnosisContext } from "../rule.ts"
import type { Card, Field } from "../../path/contract.ts"
import { fieldOf } from "../evidence.ts"

/** What a gate's evidence is built from. */
export interface PodCase {
  readonly pod: Pod
  readonly ctx: DiagnosisContext
  /** The container that the gate is about. */
  readonly container: Container
  /** Why the gate was not passed. Undefined if it was. */
  readonly cause: Reason | undefined
  /** All that the diagnoses have found about the Pod. */
  readonly blockers: readonly Reason[]
}

export const containerCard = ({ container }: PodCase): Card => ({ kind: "Container", name: container.name })

export const statusOf = ({
  pod: { status },
  container,
}: Pick<PodCase, "pod" | "container">): ContainerStatus | undefined =>
  [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].find(
    ({ name }) => name === container.name,
  )

/** A value of the cause's message, or "". */
export const causeValue = ({ cause }: Pick<PodCase, "cause">, name: string): string => String(cause?.about[name] ?? "")

export const allReasons = (reasons: readonly Reason[]): readonly Reason[] =>
  reasons.flatMap((each) => [each, ...allReasons(each.reasons)])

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
