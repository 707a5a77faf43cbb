import type { Kernel } from "../../core/sim/kernel.ts"
import { journalOf } from "../cluster/journal/journal.ts"

const runLimits = { events: 500_000, pods: 200 } as const

/** Why a run that has simulated this many events must stop, if it must. */
export function exceededLimit(kernel: Kernel, events: number): string | undefined {
  if ((journalOf(kernel)?.podKeys.size ?? 0) > runLimits.pods)
    return `A run can have at most ${runLimits.pods} Pods, including those of the cluster itself.`
  if (events > runLimits.events)
    return `A run can simulate at most ${runLimits.events} messages and timers. Use less traffic, fewer Pods or a shorter duration.`
  return undefined
}
