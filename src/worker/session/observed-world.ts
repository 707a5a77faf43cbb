import { because, type Reason } from "../../core/base/reason.ts"
import { headStart } from "../../world/cluster/epoch.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import type { Micros } from "../../core/base/time.ts"
import { inputForScenario } from "../history/scenario-runs.ts"
import type { WorkerEnvironment } from "./environment.ts"
import { ObservedHistory } from "./observed-history.ts"
import { openWorld, type WorldOptions } from "./open-world.ts"

/** A world that is ready for a session. */
export interface ObservedWorld {
  readonly topology: Topology
  readonly observed: ObservedHistory
  /** The time of the snapshot that it started from, if any. */
  readonly restoredAt: Micros | undefined
}

/** Opens a world, and runs the part of it that the page does not watch. */
export async function openObservedWorld(
  options: WorldOptions,
  env: Pick<WorkerEnvironment, "workers" | "openRemoteShards" | "soon">,
): Promise<ObservedWorld | { readonly refused: Reason<"problem"> }> {
  const world = await openWorld(options, env)
  if ("error" in world) return { refused: because("problem", { problem: world.error }) }
  const { topology, history, snapshot } = world
  const isStarted = history.branch.inputs.length > 0
  const start = options.scenario && !isStarted ? inputForScenario(options.scenario, topology) : undefined
  if (start && "refused" in start) {
    history.close()
    return start
  }
  const observed = new ObservedHistory(history, () => new Promise(env.soon))
  if (snapshot) await observed.restore(snapshot)
  if (options.isPrepared) await observed.runTo(options.start.until)
  if (start) {
    await observed.runTo(headStart)
    const { at } = observed.input(start.to, start.body)
    await observed.runTo(at)
  }
  return { topology, observed, restoredAt: snapshot?.checkpoint.kernel.now }
}
