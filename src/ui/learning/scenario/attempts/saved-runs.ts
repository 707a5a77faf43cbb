// The class sheet counts every recording of an attempt, so the log must have them all. It lacks one if the page closed
// between saving a run and logging it, or if the log could not be stored.
import { attemptStartIn, scenarioOfActivity, startIn } from "../../../../worker/grading/sheets/runs.ts"
import type { ScenarioStart } from "../../../../worker/protocol/scenario.ts"
import { clusterStore, savedClusters } from "../../../cluster/saving/cluster-list.ts"
import type { SavedCluster } from "../../../cluster/saving/cluster-store.ts"
import { isKept } from "../../../cluster/saving/unwritten.ts"
import { addRuns, runLog } from "../../course/run-log.ts"

/** A link has no scenario in its activity, and may hold another student's run. */
function isUnlogged(cluster: SavedCluster): boolean {
  const startedAt = attemptStartIn(cluster)
  const isOwnRun = startedAt !== 0 && scenarioOfActivity(cluster.activity) !== ""
  return isOwnRun && !runLog.getState().some((run) => run.startedAt === startedAt) && isKept(clusterStore, cluster.id)
}

/** Adds the student's runs among these clusters to the log. */
export async function logSavedRuns(clusters: readonly SavedCluster[]): Promise<void> {
  for (const cluster of clusters.filter(isUnlogged)) {
    const { drawOfRun, findAssigned } = await import("./assigned-run.ts")
    const { script, seed = 0, student, attempt } = startIn(cluster) as ScenarioStart
    const found = await findAssigned({ name: scenarioOfActivity(cluster.activity), script })
    const draw = found ? drawOfRun(found.assignment, seed, student) : ""
    if (!found || !attempt || draw === "") continue
    const { startedAt, number } = attempt
    addRuns([{ startedAt, number, assignment: found.assignment.id, scenario: found.name, draw }])
  }
}

export function keepSavedRunsLogged(): void {
  savedClusters.subscribe(({ clusters }, before) => {
    // After a failed download, the next save or the next start tries again.
    if (clusters !== before.clusters) logSavedRuns(clusters).catch(() => undefined)
  })
}
