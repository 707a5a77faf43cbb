import { degradationsOn, type Degradation } from "../../machine/containers/degradations.ts"
import type { FabricState } from "../../machine/net/places.ts"
import type { Kernel } from "../../core/sim/kernel.ts"

/** What holds back each running Pod, by its UID. */
export type Degradations = Readonly<Record<string, readonly Degradation[]>>

export function viewDegradations(kernel: Kernel): Degradations {
  const { rules } = kernel.fabric as FabricState
  const byPod: Record<string, Degradation[]> = {}
  for (const host of kernel.hosts) {
    if (!kernel.owns(host.id) || host.condition !== "up") continue
    for (const each of degradationsOn(host, rules, kernel.now)) (byPod[each.uid] ??= []).push(each)
  }
  return byPod
}
