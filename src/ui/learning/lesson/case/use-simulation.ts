import { useEffect, useState } from "react"
import type { Case } from "../../../../teaching/lessons/contract.ts"
import { evidenceOf, type SimulatedCase } from "./simulate-case.ts"

export interface Simulation {
  readonly evidence: SimulatedCase | "running" | "failed"
  readonly retry: () => void
}

/** Simulates a case's cluster. */
export function useSimulation(asked: Case): Simulation {
  const [ended, setEnded] = useState<{ readonly asked: Case; readonly evidence: SimulatedCase | undefined }>()
  const isRunning = ended?.asked !== asked
  useEffect(() => {
    if (isRunning) void evidenceOf(asked).then((evidence) => setEnded({ asked, evidence }))
  }, [asked, isRunning])
  return { evidence: isRunning ? "running" : (ended.evidence ?? "failed"), retry: () => setEnded(undefined) }
}
