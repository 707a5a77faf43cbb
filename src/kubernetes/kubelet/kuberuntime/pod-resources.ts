import { podTotal } from "../../../core/api/rules/pod-total.ts"
import { milliValue, wholeValue } from "../../../core/base/quantity.ts"
import type { Pod, PodSpec, PodStatus } from "../../../core/api/kinds/core/pod/types.ts"
import type { ResourceList } from "../../../core/api/rules/resources.ts"

type Lists = NonNullable<PodStatus["resources"]>

/** A CPU request up to this many millicores gets the same cgroup weight as no request. */
const leastMilliCpu = 2

/**
 * The `allocatedResources` and `resources` of a Pod's status. Both are the Pod's totals, except that while the Pod is
 * Running, the CPU and memory in `resources` are those of its cgroup. Upstream: convertToAPIPodLevelResourcesStatus.
 * The cgroup's rounding is not simulated.
 */
export function podResources({ spec, status }: Pod): Pick<PodStatus, "allocatedResources" | "resources"> {
  const [requests, limits] = [podTotal(spec, "requests"), podTotal(spec, "limits")]
  const resources =
    status.phase === "Running"
      ? cgroupResources(spec, requests, limits)
      : { ...spec.resources, ...unlessEmpty("requests", requests), ...unlessEmpty("limits", limits) }
  return { ...(isEmpty(requests) ? {} : { allocatedResources: requests }), resources }
}

/** A Pod's cgroup has a CPU or memory limit only if the Pod or every container sets that limit. */
const isLimited = (spec: PodSpec, name: string): boolean =>
  spec.resources?.limits?.[name] !== undefined ||
  [...(spec.initContainers ?? []), ...spec.containers].every(({ resources }) => resources?.limits?.[name] !== undefined)

/** The memory limit of a Pod's cgroup. A limit of 0 means none. */
export function podMemoryLimit({ spec }: Pod): { readonly memoryLimitBytes?: number } {
  const bytes = isLimited(spec, "memory") ? wholeValue(podTotal(spec, "limits")["memory"] ?? 0) : 0
  return bytes > 0 && Number.isSafeInteger(bytes) ? { memoryLimitBytes: bytes } : {}
}

/** The requests and limits of a running Pod's cgroup. */
function cgroupResources(spec: PodSpec, requests: ResourceList, limits: ResourceList): Lists {
  const cpu = requests["cpu"] !== undefined && milliValue(requests["cpu"]) > leastMilliCpu
  const own = {
    requests: only(requests, (name) => name === "memory" || (name === "cpu" && cpu)),
    limits: only(limits, (name) => (name === "memory" || name === "cpu") && isLimited(spec, name)),
  }
  return {
    ...spec.resources,
    ...unlessEmpty("requests", { ...spec.resources?.requests, ...own.requests }),
    ...unlessEmpty("limits", { ...spec.resources?.limits, ...own.limits }),
  }
}

const only = (list: ResourceList, include: (name: string) => boolean): ResourceList =>
  Object.fromEntries(Object.entries(list).filter(([name]) => include(name)))
const isEmpty = (list: ResourceList): boolean => Object.keys(list).length === 0
const unlessEmpty = (what: "requests" | "limits", list: ResourceList): Lists => (isEmpty(list) ? {} : { [what]: list })
