// A fault can come and go, as a crash loop does. Until the learner has acted, a lull in it is no repair.
import type { Input } from "../../core/sim/recording.ts"
import { isScenarioInput } from "./inputs.ts"
import type { ScenarioRunView } from "./view.ts"

/** Whether none of a branch's inputs has reached the cluster since the run began. */
export const isUntouched = ({ begunAt }: ScenarioRunView, inputs: readonly Input<unknown>[]): boolean =>
  !inputs.some(({ at, body }) => at > begunAt && !isScenarioInput(body))

/** The view of an untouched run, in which no goal with a deadline is about to pass. */
export const asUntouched = (run: ScenarioRunView): ScenarioRunView => ({
  ...run,
  goals: run.goals.map((goal) =>
    goal.state === "open" && goal.holdsSince !== undefined && goal.within !== undefined
      ? { ...goal, awaitsFault: true }
      : goal,
  ),
})
