import { swarm, type SwarmResult } from "../../world/swarm/swarm.ts"
import type { Command } from "../command.ts"
import { reasonOf, reportingErrors } from "../errors.ts"
import { integerFlag, parseFlags, seedMax } from "../flags.ts"

/** `orrery swarm`: runs random workloads and faults for each seed, and checks that the cluster recovers. */
export const swarmCommand: Command = {
  name: "swarm",
  summary: "Test that simulated clusters recover from random workloads and faults",
  help: `Usage: orrery swarm [--seeds N] [--from SEED]

  --seeds N    Number of seeds to run (default: 50)
  --from SEED  First seed (default: 1)

Exits with 1 if a cluster breaks an invariant or does not recover.`,
  run: (args) => reportingErrors("swarm", () => runSwarm(args)),
}

function runSwarm(args: readonly string[]): number {
  const { values } = parseFlags({
    args: [...args],
    options: { seeds: { type: "string", default: "50" }, from: { type: "string", default: "1" } },
  })
  const seeds = integerFlag("seeds", values.seeds, 1, 1_000_000)
  const from = integerFlag("from", values.from, 0, seedMax - seeds)
  let passed = 0
  for (let seed = from; seed < from + seeds; seed++) {
    const { problems, recoveryMicros = 0, eventsHandled } = runSeed(seed)
    if (problems.length === 0) {
      passed++
      const seconds = Math.round(recoveryMicros / 1e6)
      console.log(`seed ${seed}: recovered ${seconds} s after the faults (${eventsHandled} events)`)
    } else console.log(`seed ${seed}: ${problems.join("; ")}\n  To reproduce: orrery swarm --from ${seed} --seeds 1`)
  }
  console.log(`${passed} of ${seeds} seeds passed`)
  return passed === seeds ? 0 : 1
}

/** Runs one seed. A failed assertion is returned as that seed's problem, so that the other seeds still run. */
function runSeed(seed: number): Pick<SwarmResult, "problems"> & Partial<SwarmResult> {
  try {
    return swarm(seed)
  } catch (error) {
    if (process.env["ORRERY_DEBUG"]) console.error(error)
    return { problems: [reasonOf(error)] }
  }
}
