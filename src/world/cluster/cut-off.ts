import type { Kernel } from "../../core/sim/kernel.ts"
import type { HostId } from "../../core/sim/types.ts"
import type { FabricState } from "../../machine/net/places.ts"
import { isPartitioned } from "../../machine/net/rules.ts"

/** Whether a partition separates a host from all others, or from most of the control plane machines that are still connected. */
export function isCutOff(kernel: Pick<Kernel, "hosts" | "fabric">, host: HostId): boolean {
  const fabric = kernel.fabric as FabricState
  if (fabric.rules.length === 0) return false
  const areApart = (a: HostId, b: HostId): boolean => isPartitioned(fabric, a, b) || isPartitioned(fabric, b, a)
  const isIsolated = (one: HostId): boolean =>
    kernel.hosts.every(({ id, removed }) => id === one || removed || areApart(one, id))
  if (isIsolated(host)) return true
  // The control plane's machines come first in `kernel.hosts`, so the index of the first other machine equals the
  // number of control plane machines.
  const planeCount = kernel.hosts.findIndex(({ spec }) => spec.facts["role"] !== "control-plane")
  const planes = kernel.hosts.slice(0, planeCount).filter(({ id }) => id !== host && !isIsolated(id))
  return planes.filter(({ id }) => areApart(host, id)).length > planes.length / 2
}
