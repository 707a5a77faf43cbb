import { seconds, type Micros } from "../../../core/base/time.ts"
import type { GoalView } from "../../../world/scenarios/view.ts"
import type { GoalQuestion, ScenarioRunView } from "../../protocol/scenario.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { runnerStateIn } from "../../../world/scenarios/run-state.ts"

/** A lesson's goal can be open long before its task is shown. */
export function taskStart(run: ScenarioRunView, { goal, after = [] }: GoalQuestion): Micros {
  // The learner prepares for a fault before its goal opens.
  const openingStep = run.goals.find(({ name, within }) => name === goal && within !== undefined)?.openingStep
  const before = run.marks.find(({ name }) => name === openingStep?.mark)
  if (before) return before.at
  const timeOf = ({ name, openedAt = run.begunAt, decidedAt = run.begunAt }: GoalView): number =>
    name === goal ? openedAt : after.includes(name) ? decidedAt : 0
  return Math.max(run.openedAt ?? run.begunAt, ...run.goals.map(timeOf), ...run.marks.map(({ at }) => at)) as Micros
}

/** Long enough for the commands of a step. */
const stepDuration = seconds(5)

/** When the timeline last changed the cluster. */
export function endOfSteps(kernel: Kernel): Micros {
  const steps = [...(runnerStateIn(kernel)?.runState?.steps.values() ?? [])]
  return Math.max(0, ...steps.map(({ at }) => at + stepDuration)) as Micros
}
