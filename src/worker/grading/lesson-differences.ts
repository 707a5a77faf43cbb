// Explains a refuted claim by comparing the recording of a lesson with its replay.
import { micros, minutes, seconds } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Lesson } from "../../teaching/lessons/contract.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { compareDecided, compareOutcomes, type OutcomeDifference } from "../../world/cluster/outcomes.ts"
import { commitsOf, inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { topologyOf, type LessonRecording } from "./lesson-recordings.ts"
import { openReplay, replayMax, retimeRun, type TrustedRun } from "./replay.ts"
import { rulesHash } from "./rules.ts"
import { clusterAsRecorded } from "./recorded-profile.ts"

/** How long a replay goes on after the last action. A page may have been left open for hours. */
const idleMax = minutes(10)
const stride = seconds(2)

/**
 * What turns out differently in the recording of another engine, under the checks that the student had. Only the
 * instructor's topology is replayed, so that a file cannot choose the size of the cluster. Never throws.
 */
export function lessonDifferences(lesson: Lesson, { saved }: LessonRecording): readonly OutcomeDifference[] {
  if (saved.engine === engineId) return []
  try {
    const topology = topologyOf(clusterAsRecorded(lesson, saved.topology), saved)
    if (rulesHash(topology, lesson.script) !== rulesHash(topologyOf(saved.topology, saved), lesson.script)) return []
    const run: TrustedRun = {
      ...saved,
      topology,
      inputs: inputsOf(saved, saved.branch),
      commits: commitsOf(saved, saved.branch),
    }
    const differences = differencesIn(run)
    const retimed = differences.length > 0 ? retimeRun(run) : undefined
    return retimed ? differencesIn(retimed) : differences
  } catch {
    // The score and its flag do not depend on this replay.
    return []
  }
}

function differencesIn({ topology, inputs, commits, now, outcomes }: TrustedRun): readonly OutcomeDifference[] {
  if (!outcomes) return []
  const { world } = openReplay(topology, inputs, commits, now)
  const end = Math.min(now, (inputs.at(-1)?.at ?? 0) + idleMax, replayMax)
  while (world.now < end) {
    world.run(micros(Math.min(end, world.now + stride)))
    world.takeOutputs()
  }
  const compare = end === now ? compareOutcomes : compareDecided
  return compare(outcomes, world.kernels[0] as Kernel, inputs)
}
