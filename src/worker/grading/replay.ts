import { assert } from "../../core/base/assert.ts"
import { minutes, plus, seconds, type Micros } from "../../core/base/time.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import type { Topology } from "../../world/cluster/topology.ts"
import type { RunnerState } from "../../world/scenarios/run-state.ts"
import { viewScenarioRun, type ScenarioRunView } from "../../world/scenarios/view.ts"
import type { Input } from "../../core/sim/recording.ts"
import { World } from "../../core/sim/world.ts"

/** How long a scenario may go on after the recording has ended. */
const overtime = minutes(60)
/** How far a replay goes past the scenario's end, only to check the recorded score and hash. */
const verificationMax = minutes(60)
/** Bounds the work that one file can cause. */
export const replayMax = minutes(12 * 60)
const stride = seconds(2)

/** The outcome of a replay. */
export interface Replayed {
  readonly final: ScenarioRunView
  /** The state at the moment the recording was saved, if the replay went that far. */
  readonly whenSaved: { readonly points: number; readonly hash: string } | undefined
}

interface Replay {
  readonly world: World
  readonly runner: () => RunnerState | undefined
  readonly view: () => ScenarioRunView | undefined
}

/** A new cluster that will receive these inputs. */
export function openReplay(topology: Topology, inputs: readonly Input[]): Replay {
  const world = new World(openCluster(topology, { epochMicros, shards: 1 }).setup)
  world.addInputs(inputs)
  const runner = (): RunnerState | undefined => world.kernels[0]?.inspect("director")[0] as RunnerState | undefined
  const view = (): ScenarioRunView | undefined => {
    const state = runner()
    return state && viewScenarioRun(state, world.now, "lifted")
  }
  return { world, runner, view }
}

/** Replays inputs, then lets the scenario run to its end: handing in early must neither gain nor lose points. */
export function replayToEnd(topology: Topology, inputs: readonly Input[], savedAt: Micros): Replayed {
  const { world, runner, view } = openReplay(topology, inputs)
  const runUntilOver = (limit: number): void => {
    while (world.now < limit && runner()?.runState?.endedAt === undefined) {
      if (world.now > replayMax) throw new Error("the run is longer than 12 simulated hours")
      world.run(Math.min(limit, plus(world.now, stride)) as Micros)
      world.takeOutputs()
    }
  }

  runUntilOver(savedAt)
  const isVerified = savedAt - world.now <= verificationMax
  if (isVerified) world.run(savedAt)
  const whenSaved = isVerified ? { points: view()?.points ?? 0, hash: world.hash() } : undefined
  runUntilOver(Math.max(savedAt, inputs.at(-1)?.at ?? 0, view()?.taskList?.deadline ?? 0) + overtime)
  const final = view()
  assert(final, "the inputs start a scenario")
  return { final, whenSaved }
}
