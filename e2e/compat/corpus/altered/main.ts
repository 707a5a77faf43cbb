// Reads a list of recordings from standard input, and prints what this engine makes of each.
import { json } from "node:stream/consumers"
import { readQuickJs } from "../../../../src/cli/quickjs.ts"
import { assert } from "../../../../src/core/base/assert.ts"
import { provideQuickJs } from "../../../../src/machine/javascript/binary.ts"
import { readArchive } from "../../../../src/tooling/archive/store.ts"
import { gradeRun } from "../../../../src/worker/grading/grade.ts"
import { isStart, readSubmission } from "../../../../src/worker/grading/result.ts"
import type { GradedRun } from "../../../../src/worker/protocol/grading.ts"
import { inputsOf } from "../../../../src/world/cluster/recording/branch-inputs.ts"
import { readTopology } from "../../../../src/world/cluster/topology.ts"
import { studentSeed } from "../../../../src/world/scenarios/exam.ts"
import { replayFile, type Replayed } from "../replay.ts"

export interface AlteredReplay extends Replayed {
  /** The grade of a result file, against the scenario in it. */
  readonly graded: Pick<GradedRun, "points" | "status"> | undefined
}

/** A result has only its student's seed, which is derived from that of the scenario. */
const scenarioSeeds = readArchive("scenarios").flatMap(({ content }) => Object.values(content).map(({ seed }) => seed))

async function gradeOf(text: string): Promise<AlteredReplay["graded"]> {
  const read = await readSubmission(text)
  if (!read.ok || !read.value.claims) return undefined
  const { saved } = read.value
  const start = inputsOf(saved, saved.branch).find(isStart)
  const topology = readTopology(saved.topology)
  assert(start && !("error" in topology), "a result has a scenario")
  const { student } = read.value.claims
  const seed = scenarioSeeds.find((each) => studentSeed(student, each) === start.body.seed) ?? 1
  const { points, status } = gradeRun({ name: "", seed, topology, script: start.body.script }, undefined, read.value)
  return { points, status }
}

provideQuickJs(readQuickJs)
const replays: AlteredReplay[] = []
for (const text of (await json(process.stdin)) as readonly string[])
  replays.push({ ...replayFile(text), graded: await gradeOf(text) })
console.log(JSON.stringify(replays))
