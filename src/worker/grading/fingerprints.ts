import { fingerprint } from "../../core/base/hash.ts"
import { millis } from "../../core/base/time.ts"
import { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import type { Saved } from "../../core/sim/recording.ts"

/** The page pauses for a condition on this grid, and each input while paused adds a microsecond. */
const grid = millis(100)
const offGridMin = 100
const reactionMin = millis(250)
const timedInputs = 2

/**
 * Values that a recording shares with its copies, also renamed or continued ones, and not with independent work: the id
 * of its cluster, and the exact times of the first actions whose timing a person decided.
 */
export function fingerprintsOf(clusterId: string, saved: Saved): readonly string[] {
  const inputs = inputsOf(saved, saved.branches[0]?.id ?? 1)
  const timed = inputs
    .filter(({ at, body }, i) => {
      const isAutomatic = ["play/start", "play/update", "play/mark"].includes(body.type)
      return !isAutomatic && at - (inputs[i - 1]?.at ?? at) >= reactionMin && at % grid >= offGridMin
    })
    .slice(0, timedInputs)
    .map(({ at, body }) => [at, body.type, "line" in body ? body.line : ""])
  return [
    ...(clusterId === "" ? [] : [`cluster/${clusterId}`]),
    ...(saved.sitting ? [`sitting/${saved.sitting.startedAt}/${saved.sitting.elapsedMillis}`] : []),
    ...(timed.length === timedInputs ? [`inputs/${fingerprint(JSON.stringify(timed), 2)}`] : []),
  ]
}
