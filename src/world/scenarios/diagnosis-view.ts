import type { Micros } from "../../core/base/time.ts"
import type { Diagnosis } from "./diagnosis.ts"
import type { RunState } from "./run-state.ts"

/** A scenario's diagnosis, with what happened in this run. */
export type DiagnosisView = Pick<Diagnosis, "choices" | "causes"> & {
  /** Undefined if the run ended before that step. */
  readonly beganAt: Micros | undefined
  readonly requests: { readonly answered: number; readonly failed: number }
}

export function viewDiagnosis({ began, choices, causes }: Diagnosis, runState: RunState): DiagnosisView {
  const flows = Object.values(runState.traffic)
  const total = (count: "answered" | "failed"): number => flows.reduce((sum, flow) => sum + flow[count], 0)
  return {
    choices,
    causes,
    beganAt: runState.steps.get(began)?.at,
    requests: { answered: total("answered"), failed: total("failed") },
  }
}
