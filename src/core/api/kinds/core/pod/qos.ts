import { compareQuantity, parseQuantity } from "../../../../base/quantity.ts"
import type { ResourceList } from "../../../rules/resources.ts"
import type { PodSpec } from "./types.ts"

const compute = ["cpu", "memory"] as const

/**
 * A Pod's QoS class. Guaranteed: every container (or the Pod as a whole, if it has Pod-level resources) has CPU and
 * memory limits equal to its requests. BestEffort: there are no CPU or memory requests or limits. Burstable: everything
 * else. Upstream: apis/core/helper/qos.
 */
export function qosClassOf(spec: PodSpec): "Guaranteed" | "Burstable" | "BestEffort" {
  const parts = spec.resources
    ? [spec.resources]
    : [...(spec.containers ?? []), ...(spec.initContainers ?? [])].map(({ resources }) => resources ?? {})
  const amount = (list: ResourceList | undefined, name: string): string | number | undefined => {
    const value = list?.[name]
    return value !== undefined && (parseQuantity(value)?.nanos ?? 0n) > 0n ? value : undefined
  }
  const hasResources = parts.some(({ requests, limits }) =>
    compute.some((name) => amount(requests, name) ?? amount(limits, name)),
  )
  if (!hasResources) return "BestEffort"
  const isGuaranteed = parts.every(({ requests, limits }) =>
    compute.every((name) => {
      const [request, limit] = [amount(requests, name), amount(limits, name)]
      return limit !== undefined && request !== undefined && compareQuantity(limit, request) === 0
    }),
  )
  return isGuaranteed ? "Guaranteed" : "Burstable"
}
