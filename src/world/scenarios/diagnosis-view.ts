import type { Micros } from "../../core/base/time.ts"
import { culpritKey, type Culprit } from "./culprit.ts"
import type { DeclaredCulprit, Diagnosis } from "./diagnosis.ts"
import type { RunState } from "./run-state.ts"

/** A scenario's diagnosis, with what happened in this run. */
export type DiagnosisView = Pick<Diagnosis, "choices" | "causes"> & {
  /** What counts as at fault, the most direct first. Empty if the script names nothing. */
  readonly culprits: readonly Culprit[]
  /** Undefined if the run ended before that step. */
  readonly beganAt: Micros | undefined
  readonly requests: { readonly answered: number; readonly failed: number }
}

export function viewDiagnosis({ began, choices, causes, culprits = [] }: Diagnosis, runState: RunState): DiagnosisView {
  const flows = Object.values(runState.traffic)
  const total = (count: "answered" | "failed"): number => flows.reduce((sum, flow) => sum + flow[count], 0)
  return {
    choices,
    causes,
    culprits: withoutRepeats(culprits.flatMap((each) => culpritsIn(runState, each))),
    beganAt: runState.steps.get(began)?.at,
    requests: { answered: total("answered"), failed: total("failed") },
  }
}

function culpritsIn({ steps }: RunState, declared: DeclaredCulprit): readonly Culprit[] {
  if (declared.type !== "fault") return [declared]
  return (steps.get(declared.step)?.machines ?? []).flatMap((name): readonly Culprit[] => [
    { type: "machine", name },
    { type: "object", key: `nodes/${name}` },
  ])
}

const withoutRepeats = (culprits: readonly Culprit[]): readonly Culprit[] => [
  ...new Map(culprits.map((culprit) => [culpritKey(culprit), culprit])).values(),
]
