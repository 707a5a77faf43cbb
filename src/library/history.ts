import type { ClusterHistory, HistoryOptions } from "./contract.ts"
import { userActions } from "../worker/views/history/user-actions.ts"
import { headStart } from "../world/cluster/epoch.ts"
import { journalLimits } from "../world/cluster/journal/journal.ts"
import { actionsOfRun } from "../world/history/actions.ts"
import { toSeconds } from "../world/history/intervals.ts"
import { readHistory } from "../world/history/read-history.ts"
import { viewScenarioRun } from "../world/scenarios/view.ts"
import { checkOptions } from "./arguments.ts"
import { invalid, OrreryError } from "./errors.ts"
import type { Simulation } from "./simulation.ts"

export function simulationHistory(
  { kernel, inputs, runnerState, now }: Simulation,
  options: HistoryOptions,
): ClusterHistory {
  checkOptions(options, { from: "number", until: "number" })
  const { from = toSeconds(headStart), until = toSeconds(now) } = options
  if (!(from <= until)) throw invalid("options.from must not be later than options.until")
  const actions = [
    ...userActions(kernel, inputs),
    ...actionsOfRun(kernel, runnerState && viewScenarioRun(runnerState, now)),
  ]
  const history = readHistory(kernel, { from, until }, { actions })
  if (!history)
    throw new OrreryError("failed", `a history is kept only in clusters of up to ${journalLimits.nodes} nodes`)
  return history
}
