import type { State } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import type { ProbeWorker } from "./state.ts"

export type { ProbeWorker }

/** A Pod's probe workers, for an observer outside the simulation. `state` is its kubelet's. */
export const probeWorkersOf = (state: State, uid: string): readonly ProbeWorker[] =>
  (state as Partial<KubeletState>).pods?.probes.workers.values(`${uid}/`, `${uid}0`) ?? []

/** Whether any probe of this kubelet has failed, or has yet to pass often enough. */
export const hasUnsettledProbe = (state: State): boolean =>
  (state as Partial<KubeletState>).pods?.probes.workers
    .values()
    .some(({ last, result }) => last !== undefined && (last === "failure" || result !== "success")) ?? false
