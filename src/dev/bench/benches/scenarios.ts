import { readFileSync } from "node:fs"
import { readScenarioFile } from "../../../world/cluster/scenario-file.ts"
import { BatchRunner } from "../../../world/cluster/batch-runner.ts"
import type { Bench } from "../bench.ts"

const folder = new URL("../../../../lessons/scenarios/", import.meta.url)
const textOf = (name: string): string => readFileSync(new URL(name, folder), "utf8")

/**
 * A rollout that waits five minutes for a missing image, under traffic. Nothing fixes it, so the scenario runs for its
 * full duration.
 */
export const scenarios: Bench = {
  id: "scenarios",
  title: "Five-minute scenarios on 1 + 3, headless, sharing one boot",
  unit: "/CPU s",
  aim: { atLeast: 5 },
  run() {
    const read = readScenarioFile(textOf("bad-release.yaml"), textOf)
    if ("problems" in read) throw new Error(read.problems[0]?.message)
    const { topology, script } = read.scenario
    const runner = new BatchRunner(topology)
    const runsPerSecond = (from: number, count: number): number => {
      const before = process.cpuUsage()
      for (let seed = from; seed < from + count; seed++) runner.run(script, seed)
      const { user, system } = process.cpuUsage(before)
      return (count * 1e6) / (user + system)
    }
    const cold = runsPerSecond(1, 2)
    const firstTwenty = runsPerSecond(10, 20)
    // Discard thirty more runs before measuring, because V8 keeps optimizing hot code for about fifty runs.
    runsPerSecond(30, 30)
    return { value: runsPerSecond(60, 20), beside: { cold, "first twenty": firstTwenty } }
  },
}
