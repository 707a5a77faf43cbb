// Runs a copy of the cluster ahead, to tell a right answer that needs time from a wrong one.
import { minutes, plus, seconds, type Micros } from "../../../core/base/time.ts"
import { Kernel } from "../../../core/sim/kernel.ts"
import { runnerStateIn } from "../../history/scenario-runs.ts"
import type { GoalDiagnosis } from "../../protocol/scenario.ts"
import { diagnoseGoal } from "./diagnose-goal.ts"

/** What becomes of a goal if the learner does nothing more. */
export type Forecast = { readonly progressesAt: Micros } | { readonly diagnosis: GoalDiagnosis }

/** Longer than a kubelet's longest back-off, and than the eviction of a dead node's Pods. */
const horizon = minutes(6)
/** A busy cluster is not followed that far. */
const eventsMax = 100_000
const eventsPerSlice = 2_000

/** `pause` lets other work run between the slices. Undefined for a cluster that runs in two workers. */
export async function forecast(
  kernel: Kernel,
  goal: string,
  pause: () => Promise<void>,
): Promise<Forecast | undefined> {
  if (kernel.setup.owns) return undefined
  const copy = new Kernel({ ...kernel.setup, unhashed: true }, kernel.checkpoint())
  const end = plus(copy.now, horizon)
  const testBefore = runnerStateIn(copy)?.runState?.tests.get(goal)
  for (let events = 0; copy.now < end && events < eventsMax;) {
    events += copy.run(plus(copy.now, seconds(5)), eventsPerSlice)
    copy.takeOutputs()
    const { goals, tests } = runnerStateIn(copy)?.runState ?? {}
    const [state, test] = [goals?.get(goal), tests?.get(goal)]
    // The budget may not last for the goal's first test. Once that begins, the learner's change has taken effect.
    if (state?.state === "passed" || (test && !testBefore)) return { progressesAt: copy.now }
    if (state?.state !== "open") break
    await pause()
  }
  return { diagnosis: diagnoseGoal(copy, goal) }
}
