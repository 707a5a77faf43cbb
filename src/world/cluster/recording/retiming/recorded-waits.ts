import { micros, minutes } from "../../../../core/base/time.ts"
import type { Milestones, Saved } from "../../../../core/sim/recording.ts"
import { goalIn } from "../../outcomes.ts"
import { inputsOf } from "../branch-inputs.ts"
import type { Waits } from "./pass.ts"
import { waitFor } from "./wait.ts"

const idleMax = minutes(10)

/** Each input, and the saved moment, waits for the milestones that the recording stores for it. */
export const recordedWaits = (saved: Saved): Waits => ({
  beforeInput: ({ replay, at, budget }, input) => waitFor(replay, micros(at - 1), budget, input.after ?? {}, input),
  beforeSaving: ({ replay, at, budget }) => waitFor(replay, at, budget, milestonesAtSaving(saved)),
})

/**
 * The commands that had ended at the saved moment, and the goals that had passed. Checking a goal can take a replay to
 * that moment, so a cluster that was left running waits for none.
 */
export function milestonesAtSaving(saved: Saved): Required<Pick<Milestones, "commands" | "goals">> {
  const { actions = {}, state = {} } = saved.outcomes ?? {}
  const lastInputAt = inputsOf(saved, saved.branch).at(-1)?.at ?? 0
  const passed = Object.keys(state).filter((subject) => state[subject] === "passed")
  const goals = saved.now - lastInputAt > idleMax ? [] : passed.flatMap((subject) => goalIn(subject) ?? [])
  return { commands: Object.keys(actions).map(Number), goals }
}
