// A learner can save their result as soon as its last goal is met. If that now happens a little later, the saved moment
// would come before the verdict.
import type { Sliced } from "../../../core/base/slices.ts"
import { micros, millis, minutes, plus, seconds, type Micros } from "../../../core/base/time.ts"
import type { Saved } from "../../../core/sim/recording.ts"
import { initialGoalState, isDecided, type GoalState } from "../../scenarios/goals.ts"
import { goalIn } from "../outcomes.ts"
import { inputsOf } from "./branch-inputs.ts"
import type { CommandReplay } from "./command-replay.ts"

const pollInterval = millis(100)
const waitMax = seconds(30)
const idleMax = minutes(10)

/**
 * The goals that had passed when the recording was saved. Checking them takes a replay to that moment, so there are none
 * for a cluster that was left running.
 */
export function goalsToAwait(saved: Saved): readonly string[] {
  const lastInputAt = inputsOf(saved, saved.branch).at(-1)?.at ?? 0
  if (saved.now - lastInputAt > idleMax) return []
  const passed = Object.entries(saved.outcomes?.state ?? {}).filter(([, value]) => value === "passed")
  return passed.flatMap(([subject]) => goalIn(subject) ?? [])
}

/** How long after `due` the last of these goals passes. One that does not pass soon adds no time. */
export function* goalWait(replay: CommandReplay, due: Micros, goals: readonly string[]): Sliced<Micros> {
  const statesIn = ({ runState }: CommandReplay): readonly GoalState[] =>
    goals.map((name) => runState?.goals.get(name) ?? initialGoalState)
  const isUndecided = (each: CommandReplay): boolean => !statesIn(each).every(isDecided)
  const passedIn = (each: CommandReplay): number => statesIn(each).filter(({ state }) => state === "passed").length

  let wait = micros(0)
  yield* replay.runTo(due, () => isUndecided(replay))
  if (!isUndecided(replay)) return wait

  const ahead = replay.fork()
  while (isUndecided(ahead) && ahead.now - due < waitMax) {
    const passed = passedIn(ahead)
    yield* ahead.runTo(plus(ahead.now, pollInterval))
    if (passedIn(ahead) > passed) wait = micros(ahead.now - due)
  }
  return wait
}
