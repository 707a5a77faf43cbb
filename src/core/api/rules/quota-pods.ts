import { parseQuantity, quantityOf, type Quantity } from "../../base/quantity.ts"
import { seconds } from "../../base/time.ts"
import { parseInstant, type Instant } from "../../base/instant.ts"
import { qosClassOf } from "../kinds/core/pod/qos.ts"
import type { Container, Pod } from "../kinds/core/pod/types.ts"
import { podTotal } from "./pod-total.ts"
import { selects, type Counter, type Scope } from "./quota-counter.ts"
import { isExtendedResource, isHugePages, type ResourceList } from "./resources.ts"

const compute = ["cpu", "memory", "ephemeral-storage"]
const names = ["count/pods", "pods", ...compute.flatMap((name) => [name, `requests.${name}`, `limits.${name}`])]
const requests = "requests."

/**
 * How quotas count Pods. Only non-terminal Pods are charged, but `count/pods` includes all. Upstream:
 * pkg/quota/v1/evaluator/core/pods.go.
 */
export const podCounter: Counter = {
  counts: (name) =>
    names.includes(name) ||
    isHugePages(name) ||
    (name.startsWith(requests) &&
      (isHugePages(name.slice(requests.length)) || isExtendedResource(name.slice(requests.length)))),
  usage(object, now) {
    const pod = object as Pod
    const countOnly = { "count/pods": quantityOf(1) }
    if (!isCharged(pod, now)) return countOnly
    return {
      ...countOnly,
      pods: quantityOf(1),
      ...renamed(podTotal(pod.spec, "requests"), requestNames),
      ...renamed(podTotal(pod.spec, "limits"), limitNames),
    }
  },
  isIn: (scope, object) => isIn(scope, object as Pod),
  missing: (object, limited) => missingResources(object as Pod, limited),
  growsBy: ["resize"],
}

/** Finished Pods are not charged, nor are terminating Pods that are past their grace period. */
function isCharged({ metadata, status }: Pod, now: Instant): boolean {
  if (status?.phase === "Failed" || status?.phase === "Succeeded") return false
  const { deletionTimestamp, deletionGracePeriodSeconds: grace } = metadata
  return (
    deletionTimestamp === undefined ||
    grace === undefined ||
    now <= (parseInstant(deletionTimestamp) as Instant) + seconds(grace)
  )
}

function requestNames(name: string): readonly string[] {
  if (compute.includes(name) || isHugePages(name)) return [name, requests + name]
  return isExtendedResource(name) ? [requests + name] : []
}

const limitNames = (name: string): readonly string[] => (compute.includes(name) ? [`limits.${name}`] : [])

const renamed = (list: ResourceList, as: (name: string) => readonly string[]): Readonly<Record<string, Quantity>> =>
  Object.fromEntries(
    Object.entries(list).flatMap(([name, amount]) =>
      as(name).map((each) => [each, parseQuantity(amount) ?? quantityOf(0)]),
    ),
  )

function isIn(scope: Scope, { spec }: Pod): boolean {
  const isTerminating = spec.activeDeadlineSeconds !== undefined
  switch (scope.scopeName) {
    case "Terminating":
      return isTerminating
    case "NotTerminating":
      return !isTerminating
    case "BestEffort":
      return qosClassOf(spec) === "BestEffort"
    case "NotBestEffort":
      return qosClassOf(spec) !== "BestEffort"
    case "PriorityClass":
      return selects(scope, spec.priorityClassName ? [spec.priorityClassName] : [])
    case "CrossNamespacePodAffinity":
      return hasCrossNamespaceAffinity(spec)
    default:
      return false
  }
}

/** Whether a Pod's affinity terms refer to other namespaces. */
const hasCrossNamespaceAffinity = ({ affinity }: Pod["spec"]): boolean =>
  [affinity?.podAffinity, affinity?.podAntiAffinity]
    .flatMap((each) => [
      ...(each?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
      ...(each?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
    ])
    .some(({ namespaces, namespaceSelector }) => Boolean(namespaces?.length) || namespaceSelector !== undefined)

/** If CPU or memory has a quota, every container must specify it, unless the Pod sets Pod-level resources. */
function missingResources({ spec }: Pod, limited: readonly string[]): string | undefined {
  if (Object.keys({ ...spec.resources?.requests, ...spec.resources?.limits }).length > 0) return undefined
  const containers = [...(spec.containers ?? []), ...(spec.initContainers ?? [])]
  const lacking = limited
    .filter((name) => /^(requests\.|limits\.)?(cpu|memory)$/.test(name))
    .toSorted()
    .flatMap((name) => {
      const without = containers.filter((container) => !specifies(container, name)).map((container) => container.name)
      return without.length > 0 ? [`${name} for: ${[...new Set(without)].toSorted().join(",")}`] : []
    })
  return lacking.length > 0 ? `must specify ${lacking.join("; ")}` : undefined
}

function specifies({ resources }: Container, name: string): boolean {
  const [what, of] = name.startsWith("limits.")
    ? ["limits" as const, name.slice("limits.".length)]
    : ["requests" as const, name.replace(requests, "")]
  return resources?.[what]?.[of] !== undefined
}
