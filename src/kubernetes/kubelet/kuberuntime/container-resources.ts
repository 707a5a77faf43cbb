import { qosClassOf } from "../../../core/api/kinds/core/pod/qos.ts"
import { isSidecar, type Container, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { amountsOf, podRequests } from "../../../core/api/rules/pod-requests.ts"
import type { CgroupSettings } from "../../../machine/containers/resources/cgroups.ts"
import type { AppliedResources } from "../../../machine/containers/runtime/cri.ts"
import { everyContainer } from "./restart-policy.ts"

const guaranteedAdjust = -997
const bestEffortAdjust = 1_000

/** The resource settings that the runtime applies to a container. Upstream: generateLinuxContainerResources. */
export function appliedResources(pod: Pod, container: Container, nodeMemoryBytes: number): AppliedResources {
  const { requests, limits } = container.resources ?? {}
  // A container without a limit of its own gets the Pod's.
  const { cpu, memory } = amountsOf({ ...pod.spec.resources?.limits, ...limits })
  const cgroup: CgroupSettings = {
    cpuRequestMilli: amountsOf(requests)["cpu"] ?? 0,
    ...(cpu && Number.isSafeInteger(cpu) ? { cpuLimitMilli: cpu } : {}),
    ...(memory && Number.isSafeInteger(memory) ? { memoryLimitBytes: memory } : {}),
    oomScoreAdjust: oomScoreAdjust(pod, container, nodeMemoryBytes),
    limitsStorage: limitsStorage(pod),
  }
  const podLimits = pod.spec.resources?.limits
  return {
    cgroup,
    requirements: { ...(limits ? { limits } : {}), ...(requests ? { requests } : {}) },
    ...(podLimits && { podLimits }),
  }
}

const limitsStorage = ({ spec }: Pod): boolean =>
  everyContainer(spec).some(({ resources }) => resources?.limits?.["ephemeral-storage"] !== undefined) ||
  (spec.volumes ?? []).some(({ emptyDir }) => emptyDir?.sizeLimit !== undefined)

const memoryRequest = ({ resources }: Pick<Container, "resources">): number =>
  amountsOf(resources?.requests)["memory"] ?? 0

/** How readily the kernel kills a container when the node runs out of memory. Upstream: GetContainerOOMScoreAdjust. */
function oomScoreAdjust({ spec }: Pod, container: Container, nodeMemoryBytes: number): number {
  const qosClass = qosClassOf(spec)
  if (spec.priorityClassName === "system-node-critical" || qosClass === "Guaranteed") return guaranteedAdjust
  if (qosClass === "BestEffort") return bestEffortAdjust
  // What the Pod requests beyond its containers is divided evenly among them.
  const all = everyContainer(spec)
  const unassigned = memoryRequest(spec) - (podRequests({ spec: { ...spec, resources: {} } } as Pod)["memory"] ?? 0)
  const share = Math.floor(Math.max(0, unassigned) / all.length)
  // A sidecar must not be killed before the containers that it serves.
  const floor = isSidecar(container) ? Math.min(...spec.containers.map(memoryRequest)) : 0
  const request = Math.max(floor, memoryRequest(container)) + share
  const adjust = 1_000 - Math.floor((1_000 * request) / nodeMemoryBytes)
  return Math.min(bestEffortAdjust - 1, Math.max(1_000 + guaranteedAdjust, adjust))
}
