import type { Kernel } from "../../../core/sim/kernel.ts"
import { alertNamesOf, pagingAlertsOf } from "../../../world/scenarios/incident/paging.ts"
import type { IncidentRun } from "./source.ts"
import { runnerStateIn } from "../../../world/scenarios/run-state.ts"

export function incidentRunIn(kernel: Kernel): IncidentRun | undefined {
  const runState = runnerStateIn(kernel)?.runState
  if (runState?.startedAt === undefined) return undefined
  const { script, startedAt, isOpening, openedAt = isOpening ? kernel.now : startedAt, endedAt } = runState
  const names = alertNamesOf(script)
  if (names.length === 0) return undefined
  return { startedAt, openedAt, endedAt, alerts: [...new Set([...pagingAlertsOf(script), ...names])] }
}
