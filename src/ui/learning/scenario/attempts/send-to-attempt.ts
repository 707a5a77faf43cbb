import type { ScenarioInput } from "../../../../worker/protocol/scenario.ts"
import { seek, sendToScenario } from "../../../cluster/engine/connection.ts"
import { inHistory, world } from "../../../cluster/engine/world.ts"
import { assignmentsIn, library } from "../../course/library.ts"
import { runLog } from "../../course/run-log.ts"
import { isAtStake, loggedRun } from "./open-run.ts"

/** An attempt returns to the present first. In the past, the input would start a branch without its later points. */
export function sendToAttempt(input: ScenarioInput): void {
  const state = world.getState()
  const run = loggedRun(state.scenarioRun?.attempt?.startedAt, assignmentsIn(library.getState()), runLog.getState())
  if (inHistory(state) && isAtStake(run)) seek(state.end)
  sendToScenario(input)
}
