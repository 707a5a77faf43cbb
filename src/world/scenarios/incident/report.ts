import { formatDuration } from "../../../core/base/duration.ts"
import { seconds } from "../../../core/base/time.ts"
import type { OwnOutagesView, StageTimes } from "./contract.ts"

/** What the CLI's and the grader's results say about an incident. A field that does not apply is absent. */
export interface IncidentReport {
  readonly secondsToMitigate?: number
  readonly secondsToFix?: number
  /** The requests that the learner's own commands lost, and the points that this cost. */
  readonly ownLostRequests?: number
  readonly outageCost?: number
  /** Whether the learner named what was at fault, if they answered that question. */
  readonly diagnosed?: boolean
}

export function incidentReport(
  run: StageTimes & { readonly ownOutages?: OwnOutagesView; readonly diagnosed?: boolean },
): IncidentReport {
  const { timeToMitigate, timeToFix, ownOutages, diagnosed } = run
  return {
    ...(timeToMitigate !== undefined && { secondsToMitigate: Math.round(timeToMitigate / seconds(1)) }),
    ...(timeToFix !== undefined && { secondsToFix: Math.round(timeToFix / seconds(1)) }),
    ...(ownOutages && { ownLostRequests: ownOutages.lostRequests, outageCost: ownOutages.cost }),
    ...(diagnosed !== undefined && { diagnosed }),
  }
}

export function incidentNotes(report: IncidentReport): readonly string[] {
  const { secondsToMitigate, secondsToFix, ownLostRequests, outageCost } = report
  return [
    ...(secondsToMitigate === undefined ? [] : [`time to mitigate: ${formatDuration(seconds(secondsToMitigate))}`]),
    ...(secondsToFix === undefined ? [] : [`time to fix: ${formatDuration(seconds(secondsToFix))}`]),
    ...(ownLostRequests ? [`requests lost by own commands: ${ownLostRequests}, at a cost of ${outageCost}`] : []),
  ]
}
