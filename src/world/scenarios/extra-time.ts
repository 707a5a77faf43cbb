import { derived } from "../../core/base/memo.ts"
import type { TimeFactor } from "../../core/base/time-factor.ts"
import { extendedLimit } from "../../core/base/time-limit.ts"
import { never } from "../../core/base/time.ts"
import type { Goal } from "./script/goal.ts"
import type { Scenario } from "./script/scenario.ts"

const variantsOf = derived<Scenario, Map<TimeFactor, Scenario>>(() => new Map())

/**
 * A scenario with the learner's time limits: that of its tasks, and the deadlines of its goals. The timeline, the tests
 * and the hints keep their times.
 */
export function withExtraTime(scenario: Scenario, factor: TimeFactor | undefined): Scenario {
  if (factor === undefined) return scenario
  const variants = variantsOf(scenario)
  const variant = variants.get(factor) ?? extended(scenario, factor)
  variants.set(factor, variant)
  return variant
}

function extended(scenario: Scenario, factor: TimeFactor): Scenario {
  const { taskList, goals } = scenario
  if (taskList) {
    const timeLimit = factor === "untimed" ? never : extendedLimit(taskList.timeLimit, factor)
    return { ...scenario, taskList: { ...taskList, timeLimit } }
  }
  return factor === "untimed" ? scenario : { ...scenario, goals: goals.map((goal) => extendedGoal(goal, factor)) }
}

/** In the other modes, `within` is how long a condition must hold, so more of it would be harder. */
const extendedGoal = (goal: Goal, factor: number): Goal =>
  goal.mode === "Eventually" && goal.within !== undefined
    ? { ...goal, within: extendedLimit(goal.within, factor) }
    : goal
