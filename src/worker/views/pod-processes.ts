// A Pod's namespaces and cgroup limits, from its object. The node's own view is in machine/containers/host/processes.ts.
import type { Container, Pod } from "../../core/api/kinds/core/pod/types.ts"
import { appliedResources } from "../../kubernetes/kubelet/kuberuntime/container-resources.ts"
import { sandboxOptionsOf } from "../../kubernetes/kubelet/kuberuntime/security-context.ts"
import { quotaOf, quotaPeriod } from "../../machine/containers/resources/quota.ts"
import { statusOf } from "../../teaching/diagnosis/facts/pod-case.ts"
import type { ProcessDetail } from "../protocol/diagram.ts"

type Owner = keyof ProcessDetail["namespaces"]

/** The pause container and the running containers. Empty if none runs. */
export function viewPodProcesses(pod: Pod): readonly ProcessDetail[] {
  const { initContainers = [], containers, ephemeralContainers = [], shareProcessNamespace } = pod.spec
  const { hostNamespaces = [] } = sandboxOptionsOf(pod)
  const byOwner = (owners: Readonly<Record<string, Owner>>): ProcessDetail["namespaces"] => {
    const of = (owner: Owner): readonly string[] =>
      Object.keys(owners).filter((type) => (hostNamespaces.includes(type) ? "node" : owners[type]) === owner)
    return { own: of("own"), pod: of("pod"), target: of("target"), node: of("node") }
  }
  const running = [...initContainers, ...containers, ...ephemeralContainers]
    .filter((container) => statusOf({ pod, container })?.state?.running)
    .map((container): ProcessDetail => {
      const privileged = container.securityContext?.privileged === true
      const pid = shareProcessNamespace ? "pod" : "targetContainerName" in container ? "target" : "own"
      const cgroup = privileged ? "node" : "own"
      const namespaces = byOwner({ net: "pod", uts: "pod", ipc: "pod", mnt: "own", pid, cgroup, user: "node" })
      return { name: container.name, namespaces, limits: limitsOf(pod, container), privileged }
    })
  const namespaces = byOwner({
    net: "own",
    uts: "own",
    ipc: "own",
    mnt: "own",
    pid: "own",
    cgroup: "node",
    user: "node",
  })
  return running.length > 0 ? [{ name: "", namespaces, limits: [], privileged: false }, ...running] : []
}

function limitsOf(pod: Pod, container: Container): readonly string[] {
  // The node's memory only decides the OOM score.
  const { cpuLimitMilli, memoryLimitBytes } = appliedResources(pod, container, Infinity).cgroup
  const quota = cpuLimitMilli === undefined ? "max" : quotaOf(cpuLimitMilli)
  return [`memory.max ${memoryLimitBytes ?? "max"}`, `cpu.max ${quota} ${quotaPeriod}`]
}
