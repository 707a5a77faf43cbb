import { derived } from "../../../core/base/memo.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { requiredNodeAffinityOf, matchesNodeAffinity } from "../../../core/api/rules/node-affinity.ts"
import { amountsOf, podRequests, type Amounts } from "../../../core/api/rules/pod-requests.ts"
import { isExtendedResource } from "../../../core/api/rules/resources.ts"
import { untoleratedTaint } from "../../../core/api/rules/tolerations.ts"
import { isStatic } from "../static-pods/annotations.ts"
import { qosClassOf } from "../../../core/api/kinds/core/pod/qos.ts"
import { dottedSysctl, safeSysctls } from "../../../machine/containers/sysctls.ts"

/** The status reason and message of a Pod that the kubelet rejects. */
export interface Refusal {
  readonly reason: string
  readonly message: string
}

/**
 * Checks a bound Pod's resource requests, node affinity and tolerations of NoExecute taints against the node, since the
 * scheduler's view may have been stale. Static Pods skip the taint check. Critical Pods skip the resource check (a real
 * kubelet preempts other Pods for them). Upstream: pkg/kubelet/lifecycle/predicate.go.
 */
export function whyRefused(pod: Pod, others: readonly Pod[], node: Node): Refusal | undefined {
  const shortage = isCritical(pod) ? undefined : shortageFor(pod, others, amountsOf(node.status?.allocatable))
  if (shortage) return shortage
  if (!matchesNodeAffinity(requiredNodeAffinityOf(pod), node))
    return predicate("NodeAffinity", "node(s) didn't match Pod's node affinity/selector")
  const hasUntoleratedTaint =
    !isStatic(pod) &&
    untoleratedTaint((node.spec?.taints ?? []) as never, (pod.spec.tolerations ?? []) as never, ["NoExecute"]) !==
      undefined
  return hasUntoleratedTaint
    ? predicate("TaintToleration", "node(s) had taints that the pod didn't tolerate")
    : undefined
}

/**
 * Rejects a Pod while the node has a pressure condition, unless the Pod is critical. If MemoryPressure is the only
 * condition, only BestEffort Pods that do not tolerate its taint are rejected. Upstream: Admit of the eviction manager.
 */
export function whyRefusedUnderPressure(pod: Pod, pressures: readonly string[]): Refusal | undefined {
  if (pressures.length === 0 || isCritical(pod)) return undefined
  const taint = { key: "node.kubernetes.io/memory-pressure", effect: "NoSchedule" }
  const tolerates =
    untoleratedTaint([taint] as never, (pod.spec.tolerations ?? []) as never, ["NoSchedule"]) === undefined
  if (pressures.join() === "MemoryPressure" && (qosClassOf(pod.spec) !== "BestEffort" || tolerates)) return undefined
  return { reason: "Evicted", message: `The node had condition: [${pressures.join(" ")}]. ` }
}

/**
 * Rejects a Pod that sets an unsafe sysctl, since the simulated kubelets allow none. Upstream: Admit of
 * pkg/kubelet/sysctl.
 */
export function whySysctlForbidden({ spec }: Pod): Refusal | undefined {
  const names = (spec.securityContext?.sysctls ?? []).map(({ name }) => dottedSysctl(name))
  const unsafe = names.find((name) => !safeSysctls.has(name))
  if (unsafe === undefined) return undefined
  return { reason: "SysctlForbidden", message: `forbidden sysctl: "${unsafe}" not allowlisted` }
}

/**
 * Rejects a Pod whose `kubernetes.io/os` label or `spec.os` is not Linux, which all simulated nodes run. Upstream:
 * rejectPodAdmissionBasedOnOSSelector and rejectPodAdmissionBasedOnOSField.
 */
export function whyWrongOs({ metadata, spec }: Pod): Refusal | undefined {
  if ((metadata.labels?.["kubernetes.io/os"] ?? "linux") !== "linux")
    return {
      reason: "PodOSSelectorNodeLabelDoesNotMatch",
      message: "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label",
    }
  if ((spec.os?.name ?? "linux") === "linux") return undefined
  return { reason: "PodOSNotSupported", message: "Failed to admit pod as the OS field doesn't match node OS" }
}

/**
 * Rejects a Pod whose `hostPort` is already in use on the node, which can happen if it bypassed the scheduler. Static
 * Pods are exempt, as one may be replacing its own earlier version.
 */
export function whyPortTaken(pod: Pod, others: readonly Pod[]): Refusal | undefined {
  const hostPorts = ({ spec }: Pod) =>
    spec.containers.flatMap(({ ports = [] }) => ports).filter(({ hostPort }) => hostPort)
  const isAny = (address = ""): boolean => address === "" || address === "0.0.0.0"
  const isTaken = hostPorts(pod).some(({ hostPort, protocol, hostIP }) =>
    others
      .flatMap(hostPorts)
      .some(
        (other) =>
          other.hostPort === hostPort &&
          other.protocol === protocol &&
          (other.hostIP === hostIP || isAny(hostIP) || isAny(other.hostIP)),
      ),
  )
  return isTaken && !isStatic(pod)
    ? predicate("NodePorts", "node(s) didn't have free ports for the requested pod ports")
    : undefined
}

const predicate = (reason: string, why: string): Refusal => ({ reason, message: `Predicate ${reason} failed: ${why}` })

const criticalPriority = 2_000_000_000
export const isCritical = (pod: Pod): boolean => isStatic(pod) || (pod.spec.priority ?? 0) >= criticalPriority

const standardResources = ["cpu", "memory", "ephemeral-storage"]

const requestsOf = derived((pod: Pod): Amounts => podRequests(pod))

export function shortageFor(pod: Pod, others: readonly Pod[], allocatable: Amounts): Refusal | undefined {
  const maxPods = allocatable["pods"] ?? 0
  if (others.length + 1 > maxPods) return outOf("pods", 1, others.length, maxPods)
  const requested = podRequests(pod)
  const used = (name: string): number => others.reduce((sum, other) => sum + (requestsOf(other)[name] ?? 0), 0)
  const names = [
    ...standardResources,
    ...Object.keys(requested)
      .filter((name) => !standardResources.includes(name))
      .toSorted(),
  ]
  // Extended resources that the node does not list are cluster-level resources, and are not checked here.
  const counted = names.filter(
    (name) => (requested[name] ?? 0) > 0 && !(isExtendedResource(name) && allocatable[name] === undefined),
  )
  const name = counted.find((each) => (requested[each] ?? 0) > (allocatable[each] ?? 0) - used(each))
  return name === undefined ? undefined : outOf(name, requested[name] ?? 0, used(name), allocatable[name] ?? 0)
}

const outOf = (resource: string, requested: number, used: number, capacity: number): Refusal => ({
  reason: `OutOf${resource}`,
  message: `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
})
