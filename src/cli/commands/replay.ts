import { engineId, replay } from "../../world/cluster/cluster.ts"
import { compareOutcomes } from "../../world/cluster/outcomes.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { World } from "../../core/sim/world.ts"
import type { Command } from "../command.ts"
import { nameOfSource, readRecorded, type Recorded } from "../recorded.ts"

/** `orrery replay LINK|FILE`: replays a recording and compares the result with what was recorded. */
export const replayCommand: Command = {
  name: "replay",
  summary: "Replay a recording and check that it turns out the same",
  help: `Usage: orrery replay LINK|FILE

Replays a recording and prints the hash of its history. A recording from this
engine must have the same hash; one from another engine, the same outcomes.

Exit code: 0 if no difference was found, 1 if one was, 2 for invalid input.`,
  async run([source, ...rest]) {
    if (source === undefined || rest.length > 0 || source.startsWith("-"))
      return fail("give one link or file: orrery replay LINK|FILE")
    const recorded = await readRecorded(source)
    if (!recorded.ok) return fail(`${nameOfSource(source)}: ${recorded.error}`)
    const world = run(recorded.value)
    return "error" in world ? fail(`${nameOfSource(source)}: ${world.error}`) : report(recorded.value, world)
  },
}

/** Prints how the replay compares with the recording, and returns the exit code. */
function report({ recording, hash: recordedHash, outcomes }: Recorded, world: World): number {
  const hash = world.hash()
  const conclude = (verdict: string, exit: number): number => {
    console.log(`${hash}  ${verdict}`)
    return exit
  }
  const isSameEngine = recording.engine === engineId
  if (!isSameEngine) console.log(`recorded by engine ${recording.engine}; this is ${engineId}`)
  if (hash === recordedHash) return conclude("the same history", 0)

  const differences = outcomes ? compareOutcomes(outcomes, world.kernels[0] as Kernel, recording.inputs) : []
  for (const { subject, recorded, replayed } of differences)
    console.log(`${subject}: recorded ${recorded}, now ${replayed}`)
  if (isSameEngine && recordedHash !== undefined) return conclude(`another history: recorded was ${recordedHash}`, 1)
  if (outcomes) return differences.length > 0 ? conclude("different outcomes", 1) : conclude("the same outcomes", 0)
  return conclude(
    recordedHash === undefined ? "recorded without its hash" : "replayed; the recording has no outcomes to compare",
    0,
  )
}

/** Replays a recording. A failed engine assertion becomes an error. */
function run({ recording, now }: Recorded): ReturnType<typeof replay> {
  try {
    return replay(recording, now)
  } catch (error) {
    return { error: `can't be run: ${error instanceof Error ? error.message : String(error)}` }
  }
}

function fail(problem: string): number {
  console.error(`orrery replay: ${problem}`)
  return 2
}
