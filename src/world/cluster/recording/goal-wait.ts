// A learner goes on, or saves their result, as soon as a goal is met. If it is now met a little later, their next action
// can undo it before it counts, and the saved moment can come before the verdict.
import type { Sliced } from "../../../core/base/slices.ts"
import { micros, millis, plus, type Micros } from "../../../core/base/time.ts"
import type { GoalState } from "../../scenarios/goals.ts"
import type { CommandReplay } from "./command-replay.ts"
import type { TriedWait } from "./delays.ts"

const pollInterval = millis(100)

/** Goals that had passed in the recording and did not in a replay, and how long one action may wait for them. */
export interface LostGoals {
  readonly names: readonly string[]
  readonly waitMax: Micros
}

/**
 * How long after `due` the last of the lost goals passes, of those that need only time. It looks no further ahead than
 * `budget`. The replay stops at `due`.
 */
export function* goalWait(replay: CommandReplay, due: Micros, lost: LostGoals, budget: number): Sliced<TriedWait> {
  yield* replay.runTo(due)
  const count = ({ runState }: CommandReplay, state: GoalState["state"]): number =>
    lost.names.filter((name) => runState?.goals.get(name)?.state === state).length
  let wait = micros(0)
  if (count(replay, "open") === 0 || budget <= 0) return { wait, simulated: 0 }

  const ahead = replay.fork()
  while (count(ahead, "open") > 0 && ahead.now - due < Math.min(lost.waitMax, budget)) {
    const passed = count(ahead, "passed")
    yield* ahead.runTo(plus(ahead.now, pollInterval))
    if (count(ahead, "passed") > passed) wait = micros(ahead.now - due)
  }
  return { wait, simulated: ahead.now - due }
}
