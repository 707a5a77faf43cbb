// The effects of a step take time to appear, so a verdict must not come just after it.
import { plus, seconds, type Micros } from "../../core/base/time.ts"
import type { RunState, StepState } from "./run-state.ts"
import type { Goal } from "./script/goal.ts"
import type { TimelineStep } from "./script/scenario.ts"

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

/** If a goal opens with a fault that has begun, the time by which that fault should have had its effect. */
export function faultObservedAt(
  { steps }: RunState,
  timeline: readonly TimelineStep[],
  { since }: Goal,
): Micros | undefined {
  const step = timeline.find(({ name }) => name === since)
  const state = step?.action.type === "fault" ? steps.get(step.name) : undefined
  return state && observedUntil(state)
}
