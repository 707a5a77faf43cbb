// A scenario with a past, such as an incident, opens once that past has been simulated. A snapshot there skips it.
import { micros, never, nextOnGrid } from "../../core/base/time.ts"
import { headStart } from "../../world/cluster/epoch.ts"
import { periodWithPast } from "../../world/scenarios/incident/contract.ts"
import { inputForScenario, isInScenarioPast } from "../history/scenario-runs.ts"
import { hasCommitTimes, isOnTheWay, type Origin, type WorldSnapshot } from "../history/world-snapshot.ts"
import type { ScenarioStart } from "../protocol/scenario.ts"
import type { SavedBranch } from "../protocol/time.ts"
import type { ObservedHistory } from "./observed-history.ts"
import { runnerStateIn } from "../../world/scenarios/run-state.ts"

type Cluster = Omit<Origin, "inputs">

/** Simulates the past of a world's scenario, for as long as `shouldContinue` allows. */
export async function runToOpening(
  observed: ObservedHistory,
  shouldContinue: () => boolean | Promise<boolean> = () => true,
): Promise<void> {
  const { history } = observed
  while (isInScenarioPast(history.local.kernel) && (await shouldContinue()))
    await observed.runTo(nextOnGrid(micros(0), periodWithPast, history.now))
}

/** A snapshot of a world that has just reached its scenario's opening, untouched by the user. Otherwise undefined. */
export function snapshotAtOpening(observed: ObservedHistory, cluster: Cluster): WorldSnapshot | undefined {
  const { now, local, branch, branches, isInPast } = observed.history
  if (isInPast || branches.length > 1 || branch.inputs.length !== 1) return undefined
  if (runnerStateIn(local.kernel)?.runState?.openedAt !== now) return undefined
  // Revealing the faults after a rewind records no input, but adds them to the event log.
  return observed.scenarioRuns.isRevealedWithoutInput ? undefined : observed.snapshot(cluster)
}

/** The branch of a new cluster that starts this scenario, if it leads to `snapshot`. */
export function branchToOpening(
  snapshot: WorldSnapshot,
  cluster: Cluster,
  scenario: ScenarioStart,
): SavedBranch | undefined {
  if (snapshot.checkpoint.inputCount !== 1) return undefined
  const start = inputForScenario(scenario, cluster.topology)
  if ("refused" in start) return undefined
  const inputs = [Object.freeze({ at: micros(headStart + 1), number: 1, ...start, after: {} })]
  if (!isOnTheWay(snapshot, { ...cluster, inputs }, never) || !hasCommitTimes(snapshot, [])) return undefined
  return { id: 1, name: "main", forkedAt: micros(0), shared: 0, inputs, end: snapshot.checkpoint.kernel.now }
}
