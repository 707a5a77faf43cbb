import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import { inHistory, useWorld, world, type World } from "../../cluster/engine/world.ts"
import { scenarioStore, useScenarioStore, type ScenarioState } from "./scenario-store.ts"

/** The run to show. After a rewind this is its latest state, so that the outcome stays visible. */
function runToShow(state: World, latest: ScenarioState["latest"]): ScenarioRunView | undefined {
  const { scenarioRun, branch } = state
  if (!inHistory(state) || latest?.branch !== branch) return scenarioRun
  const isSameRun = scenarioRun === undefined || latest.scenarioRun.begunAt === scenarioRun.begunAt
  return isSameRun ? latest.scenarioRun : scenarioRun
}

export const shownRun = (): ScenarioRunView | undefined => runToShow(world.getState(), scenarioStore.getState().latest)

export function useShownRun(): ScenarioRunView | undefined {
  const latest = useScenarioStore((state) => state.latest)
  return useWorld((state) => runToShow(state, latest))
}
