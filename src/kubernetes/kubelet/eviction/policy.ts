// Ranks Pods for eviction and builds the eviction messages. Pure. Upstream: pkg/kubelet/eviction/helpers.go.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { amountsOf, podRequests } from "../../../core/api/rules/pod-requests.ts"
import { podTotal } from "../../../core/api/rules/pod-total.ts"
import { formatQuantity, quantityOf, wholeValue } from "../../../core/base/quantity.ts"
import { everyContainer } from "../kuberuntime/restart-policy.ts"

export type StarvedResource = "memory" | "ephemeral-storage" | "pids"

/** A Pod's usage of one resource, in bytes or process IDs: in total, and by running container. */
export interface PodUsage {
  readonly pod: Pod
  readonly total: number
  readonly containers: Readonly<Record<string, number>>
}

export interface Shortage {
  readonly resource: StarvedResource
  /** Formatted for the eviction message. */
  readonly threshold: string
  readonly available: string
}

export const binary = (bytes: number): string => formatQuantity(quantityOf(bytes, "BinarySI"))

/**
 * Pods that use more than they request come first, then those of lower priority, then the furthest over their request.
 * No Pod can request process IDs, so for those only priority and usage count.
 */
export function rankForEviction(usages: readonly PodUsage[], resource: StarvedResource): readonly PodUsage[] {
  const excess = ({ pod, total }: PodUsage): number => total - (podRequests(pod)[resource] ?? 0)
  const exceeds = (usage: PodUsage): number => Number(resource !== "pids" && excess(usage) > 0)
  return usages.toSorted(
    (a, b) =>
      exceeds(b) - exceeds(a) || (a.pod.spec.priority ?? 0) - (b.pod.spec.priority ?? 0) || excess(b) - excess(a),
  )
}

export function evictionMessage(
  { pod, total, containers }: PodUsage,
  resource: StarvedResource,
  shortage?: Shortage,
): string {
  const larger = (who: string, used: number, request: string | number): string =>
    `${who} was using ${binary(used)}, request is ${request}, has larger consumption of ${resource}. `
  const podRequest = resource === "memory" ? pod.spec.resources?.requests?.[resource] : undefined
  const offenders = Object.entries(containers).flatMap(([name, used]) => {
    const container = everyContainer(pod.spec).find((each) => each.name === name)
    const request = container?.resources?.requests?.[resource] ?? "0"
    return container && used > wholeValue(request) ? [larger(`Container ${name}`, used, request)] : []
  })
  return [
    `The node was low on resource: ${resource}. `,
    shortage ? `Threshold quantity: ${shortage.threshold}, available: ${shortage.available}. ` : "",
    podRequest === undefined ? "" : larger(`Pod ${pod.metadata.name}`, total, podRequest),
    ...(resource === "pids" ? [] : offenders),
  ].join("")
}

/** The message for a Pod that exceeds one of its storage limits; undefined if it exceeds none. */
export function storageViolation(
  { pod, total, containers }: PodUsage,
  volumeBytes: Readonly<Record<string, number>>,
): string | undefined {
  for (const { name, emptyDir } of pod.spec.volumes ?? []) {
    const limit = wholeValue(emptyDir?.sizeLimit ?? 0)
    if (limit > 0 && (volumeBytes[name] ?? 0) > limit)
      return `Usage of EmptyDir volume "${name}" exceeds the limit "${emptyDir?.sizeLimit}". `
  }
  const podLimit = podTotal(pod.spec, "limits")["ephemeral-storage"]
  if (podLimit !== undefined && total > wholeValue(podLimit))
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${podLimit}. `
  for (const { name, resources } of pod.spec.containers) {
    const limit = amountsOf(resources?.limits)["ephemeral-storage"]
    if (limit && (containers[name] ?? 0) > limit)
      return `Container ${name} exceeded its local ephemeral storage limit "${resources?.limits?.["ephemeral-storage"]}". `
  }
  return undefined
}
