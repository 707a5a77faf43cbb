import { plus, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"

const timerOf = (flow: number): string => `mount/${flow}`

/** Suspends a Pod's sync until an attach or a mount may have finished, or until the timeout. */
export function awaitMount(context: Context, flow: number, micros: Micros): void {
  context.timer(timerOf(flow), plus(context.now, micros), { type: "flow/wake", flow })
}

export const stopAwaitingMount = (context: Context, flow: number): void => context.cancel(timerOf(flow))

/** Resumes the syncs that wait for a volume. */
export function retryMounts({ volumes, pods }: KubeletState, context: Context): void {
  for (const { uid } of volumes.uses.values()) {
    const flow = pods.workers.get(uid)?.flow ?? 0
    if (context.armed(timerOf(flow)) !== undefined) awaitMount(context, flow, 1 as Micros)
  }
}
