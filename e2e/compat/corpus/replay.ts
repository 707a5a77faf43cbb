import { assert } from "../../../src/core/base/assert.ts"
import { seconds, type Micros } from "../../../src/core/base/time.ts"
import { replay } from "../../../src/world/cluster/cluster.ts"
import { compareOutcomes, type OutcomeDifference } from "../../../src/world/cluster/outcomes.ts"
import { commitsOf, inputsOf } from "../../../src/world/cluster/recording/branch-inputs.ts"
import { parseSaved } from "../../../src/world/cluster/recording/read.ts"
import type { RunnerState } from "../../../src/world/scenarios/run-state.ts"
import { viewScenarioRun } from "../../../src/world/scenarios/view.ts"
import { IdentifierLog, type Identifiers } from "./identifiers.ts"
import { retime } from "../../../src/world/cluster/recording/retiming/retime.ts"

/** What the current engine makes of a recording. */
export interface Replayed {
  /** From the outcomes in the recording. */
  readonly differences: readonly OutcomeDifference[]
  readonly identifiers: Identifiers
  readonly points: number
}

/** Short enough that etcd compacts no change before it is read. */
const stride = seconds(5)

/** Replays a recording or result file. Unlike the page, it compares the outcomes whatever the engine and hash are. */
export function replayFile(text: string): Replayed {
  const read = parseSaved(text)
  if (!read.ok) throw new Error(read.error)
  const saved = retime(read.value)
  const inputs = inputsOf(saved, saved.branch)
  const world = replay({ ...saved, inputs, commits: commitsOf(saved, saved.branch) }, 0 as Micros)
  if ("error" in world) throw new Error(world.error)
  const [kernel] = world.kernels
  assert(kernel && saved.outcomes, "the recording has outcomes")
  const log = new IdentifierLog()
  while (world.now < saved.now) {
    world.run(Math.min(saved.now, world.now + stride) as Micros)
    world.takeOutputs()
    log.update(kernel)
  }
  const runner = kernel.inspect("director")[0] as RunnerState | undefined
  return {
    differences: compareOutcomes(saved.outcomes, kernel, inputs),
    identifiers: log.identifiers,
    points: (runner && viewScenarioRun(runner, world.now, "lifted")?.points) ?? 0,
  }
}
