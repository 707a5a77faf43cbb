import { scenarioOfActivity } from "../../../worker/grading/sheets/runs.ts"
import { pace, playSetup } from "../../cluster/engine/connection.ts"
import { inHistory, world } from "../../cluster/engine/world.ts"
import { currentCluster, isRunningCluster } from "../../cluster/saving/current-cluster.ts"
import { currentScreen, navigation } from "../../navigation/navigate.ts"
import { clusterOn } from "../../navigation/screen.ts"

/** Undefined unless the running cluster is in the setup of the user's own scenario. */
function setupState(): "shown" | "left" | undefined {
  const [state, { id, activity, until }] = [world.getState(), currentCluster.getState()]
  const isOwnRun = id !== "" && isRunningCluster(id) && scenarioOfActivity(activity) !== ""
  if (!isOwnRun || state.scenarioRun?.status !== "setting" || until !== undefined || inHistory(state)) return undefined
  return clusterOn(currentScreen()) === id ? "shown" : "left"
}

/** Pauses a setup that the user leaves, so that the run's clock does not start unseen, and continues one that they reopen. */
export function followSetups(): void {
  let known: ReturnType<typeof setupState>
  const follow = (): void => {
    const before = known
    known = setupState()
    if (known === before) return
    if (known === "shown") playSetup()
    else if (known === "left") pace(false, 1)
  }
  for (const store of [world, currentCluster, navigation]) store.subscribe(follow)
}
