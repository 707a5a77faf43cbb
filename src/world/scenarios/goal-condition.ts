// Evaluates a goal's condition, so that a lack of measurements never meets it.
import { minutes, plus, seconds } from "../../core/base/time.ts"
import type { StandIns } from "./conditions/eval-context.ts"
import { valueIn } from "./conditions/vocabulary.ts"
import type { GoalState } from "./goals.ts"
import { evaluate, evidenceOf, type RunContext } from "./run-context.ts"
import { idleStreams } from "./run-state.ts"
import type { Goal } from "./script/goal.ts"

/** `failed == 0` does not hold for a stream without requests. */
const unknown: StandIns = { failed: NaN }
/** A false condition meets a `Never` goal, so `p99 > duration('1s')` must be true while every request fails. */
const worst: StandIns = { failed: Infinity, success: 0, latency: minutes(24 * 60) }

export const standInsOf = ({ mode }: Goal): StandIns => (mode === "Never" ? worst : unknown)

const withStandIns = (ctx: RunContext, standIns: StandIns): RunContext => ({
  ...ctx,
  evalContext: { ...ctx.evalContext, standIns },
})

export const evaluateGoal = (ctx: RunContext, goal: Goal): ReturnType<typeof evaluate> =>
  evaluate(withStandIns(ctx, standInsOf(goal)), goal.expect)

/** It shows "?" for what was not measured. */
export const evidenceOfGoal = (ctx: RunContext, { expect }: Goal): string =>
  evidenceOf(withStandIns(ctx, unknown), expect)

/** One failed request among fewer than these does not violate an `Always` or `Never` goal. */
const invariantSampleMin = 10

/**
 * Whether a goal is unmet only because too few requests have ended. Judging it now would fail an `Always` or `Never`
 * goal for good, and an `Eventually` goal would take the first response for a recovery. At its deadline, a goal is
 * judged however few requests there were.
 */
export function awaitsRequests(
  { context, evalContext, runState, scenario }: RunContext,
  { mode, expect, within }: Goal,
  { openedAt }: GoalState,
  holds: boolean | undefined,
): boolean {
  const desired = mode !== "Never"
  if (mode === "AtEnd" || holds !== !desired || !expect.uses.has("traffic")) return false
  if (within !== undefined && openedAt !== undefined && context.now >= plus(openedAt, within)) return false
  if (mode === "Eventually" && idleStreams(runState).length === 0) return false
  const sampleSizeMin = mode === "Eventually" ? 1 : invariantSampleMin
  const result = expect.run({ ...evalContext, sampleSizeMin }, valueIn(evalContext), scenario.fuel)
  return "value" in result && result.value === desired
}

/** A stream that has been silent for longer has no users. */
const firstRequestMax = seconds(30)

/** Whether a stream has no ended request yet, only because the counts have just begun. */
export function expectsFirstRequest({ runState, context }: RunContext): boolean {
  const countedFrom = Math.max(runState.openedAt ?? runState.startedAt ?? 0, ...runState.marks.values())
  return context.now < countedFrom + firstRequestMax && idleStreams(runState).length > 0
}
