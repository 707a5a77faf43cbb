// The effects of a step take time to appear, so a verdict must not come just after it.
import { plus, seconds, type Micros } from "../../core/base/time.ts"
import type { RunState, StepState } from "./run-state.ts"
import type { Goal } from "./script/goal.ts"
import type { Scenario } from "./script/scenario.ts"

/**
 * How long a run continues after a step, so that its effects can appear. A cluster needs most of this time to detect an
 * unresponsive node. For a fault that lasts at most `shortFaultMax`, the period starts when the fault ends.
 */
export const observationPeriod: Micros = seconds(60)
const shortFaultMax = seconds(300)

export const observedUntil = ({ at: ranAt, recoversAt, recoveredAt }: StepState): Micros =>
  plus(
    recoveredAt ?? (recoversAt !== undefined && recoversAt - ranAt <= shortFaultMax ? recoversAt : ranAt),
    observationPeriod,
  )

/**
 * If a goal opens with a fault that has begun, the time by which that fault should have had its effect. It counts from
 * the first run, because a fault may repeat for ever. An experiment has a fixed length, so the wait ends with it.
 */
export function faultObservedAt(
  runState: RunState,
  scenario: Pick<Scenario, "steps" | "experiment">,
  { since }: Goal,
): Micros | undefined {
  const step = scenario.steps.find(({ name }) => name === since)
  const state = step?.action.type === "fault" ? runState.steps.get(step.name) : undefined
  if (!step || !state) return undefined
  const firstAt = runState.repeats.get(step.name)?.firstAt ?? state.at
  const observedAt = plus(firstAt, observationPeriod)
  if (!scenario.experiment) return observedAt
  const experimentEnd = plus(runState.startedAt ?? firstAt, scenario.experiment.duration)
  return Math.min(observedAt, experimentEnd) as Micros
}
