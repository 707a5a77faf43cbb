import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Actor, Host } from "../../../core/sim/host.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { podIn, type RuntimePod } from "../../../machine/containers/runtime/records.ts"

export interface Machine {
  readonly host: Host
  /** Undefined unless the machine is up and its kubelet runs. */
  readonly kubelet: Actor | undefined
}

/** The machines by name, without those that another shard runs. */
export function machinesOf(kernel: Kernel): ReadonlyMap<string, Machine> {
  const machines = new Map<string, Machine>()
  for (const host of kernel.hosts) {
    if (host.removed || !kernel.owns(host.id)) continue
    const kubelet = host.actors.find((actor) => actor?.program === "kubelet" && actor.condition === "running")
    machines.set(host.spec.name, { host, kubelet: host.condition === "up" ? kubelet : undefined })
  }
  return machines
}

/** The kubelet knows a static Pod by another UID than its mirror Pod has. */
export const kubeletUidOf = ({ metadata }: Pod): string =>
  metadata.annotations?.["kubernetes.io/config.mirror"] ?? metadata.uid ?? ""

export const runtimePodOf = ({ host }: Machine, pod: Pod): RuntimePod =>
  podIn({ read: (key) => host.disk.view.get(key) }, kubeletUidOf(pod))
