import type { Micros } from "../../../core/base/time.ts"
import type { Actor, Host } from "../../../core/sim/host.ts"
import { pendingPullsOf } from "../../../machine/containers/runtime/observe.ts"
import type { KubeletState } from "../kubelet-state.ts"

/** What a Pod's worker is waiting for. `until` is when it stops waiting for a hook, or kills the containers. */
export type WorkerActivity =
  | { readonly type: "other" | "pull" }
  | { readonly type: "preStop" | "exit"; readonly until: Micros }

/** For an observer outside the simulation. Undefined if the kubelet does not know the Pod. */
export function workerActivityOf(host: Host, kubelet: Actor, uid: string): WorkerActivity | undefined {
  const { pods, runtime } = kubelet.state as Partial<KubeletState>
  const flow = pods?.workers.get(uid)?.flow
  if (!pods || !runtime || flow === undefined) return undefined
  const hooksTimer = pods.hooks.get(flow)?.last ? kubelet.timers.get(`hooks/${flow}`) : undefined
  if (hooksTimer) return { type: "preStop", until: hooksTimer.at as Micros }
  const graceTimer = pods.exitWaits.get(flow) && kubelet.timers.get(`ending/${flow}`)
  if (graceTimer) return { type: "exit", until: graceTimer.at as Micros }
  const pulls = host.actors.flatMap((actor) => (actor ? pendingPullsOf(actor.state) : []))
  const isPulling = pulls.some((tag) => runtime.calls.get(tag) === flow)
  return { type: isPulling ? "pull" : "other" }
}

/** Whether any Pod's worker is in the middle of a sync. A sync that has nothing to do takes no time. */
export const isSyncing = ({ state }: Actor): boolean =>
  ((state as Partial<KubeletState>).pods?.flows.running.size ?? 0) > 0
