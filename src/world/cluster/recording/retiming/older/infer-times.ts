// The inputs of 0.5.0 and earlier releases have no milestones. This folder guesses what they waited for, and checks each
// guess against the recorded outcomes. Every guess is needed by a released recording. Add no other.
import type { Sliced } from "../../../../../core/base/slices.ts"
import type { Saved } from "../../../../../core/sim/recording.ts"
import { compareDecided, compareOutcomes, type OutcomeDifference } from "../../../outcomes.ts"
import { inputsOf } from "../../branch-inputs.ts"
import { milestonesAtSaving } from "../recorded-waits.ts"
import type { Retimer, Retiming } from "../retimer.ts"
import { InferredWaits, type Policy } from "./inferred-waits.ts"

/** The result of one policy. */
interface Candidate extends Retiming {
  readonly policy: Policy
  /** From the recorded outcomes. */
  readonly differences: readonly OutcomeDifference[]
  readonly changedCommandCount: number
}

/** Waits for commands. While an outcome still differs, it tries each further wait, and keeps those that help. */
export function* inferTimes(saved: Saved, retimer: Retimer): Sliced<Retiming> {
  const waits = new InferredWaits(saved, {})
  const first = yield* retimer.retime(waits)
  const mayNeedPauses = hasMarksAndPassedGoals(saved)
  if (changedCommandCountIn(first) === 0 && !mayNeedPauses && !waits.hasOverlap) return first

  let best = yield* compared({}, first)
  function* tried(change: Policy): Sliced<Candidate> {
    const policy = { ...best.policy, ...change }
    return yield* compared(policy, yield* retimer.retime(new InferredWaits(saved, policy)))
  }
  if (waits.hasOverlap && best.differences.length > 0) {
    const next = yield* tried({ allCommands: true })
    if (isBetter(next, best)) best = next
  }
  // A command must regain its outcome. A goal alone may have been lost to a corrected check.
  for (const change of [{ rollouts: true }, { setup: true }] as const) {
    if (best.changedCommandCount === 0) break
    const next = yield* tried(change)
    if (isBetter(next, best) && next.changedCommandCount < best.changedCommandCount) best = next
  }
  // Pauses can change generated names, so only a lost goal is worth them.
  if (!mayNeedPauses || lostGoalCount(best) === 0) return best
  const paused = yield* tried({ pauses: true })
  return isBetter(paused, best) ? paused : best
}

function* compared(policy: Policy, retiming: Retiming): Sliced<Candidate> {
  const { saved } = retiming.retimed
  const replay = retiming.pass.replayBeforeSaving()
  yield* replay.runTo(saved.now)
  const inputs = inputsOf(saved, saved.branch)
  const differences = saved.outcomes ? compareOutcomes(saved.outcomes, replay.kernel, inputs) : []
  return { ...retiming, policy, differences, changedCommandCount: changedCommandCountIn(retiming) }
}

/** How many commands have ended differently from their recorded outcomes. */
function changedCommandCountIn({ pass, retimed: { saved } }: Retiming): number {
  const commands = { actions: saved.outcomes?.actions ?? {}, state: {} }
  return compareDecided(commands, pass.replayBeforeSaving().kernel, inputsOf(saved, saved.branch)).length
}

/** How many goals had passed in the recording, and do not in this replay. */
const lostGoalCount = ({ differences }: Candidate): number =>
  differences.filter(({ recorded }) => recorded === "passed").length

/** Goals carry the points, so they count before any other outcome. */
const isBetter = (a: Candidate, b: Candidate): boolean =>
  (lostGoalCount(a) - lostGoalCount(b) || a.differences.length - b.differences.length) < 0

/** A learner may go on to the next step as soon as a goal is met, which no command shows. */
const hasMarksAndPassedGoals = (saved: Saved): boolean =>
  inputsOf(saved, saved.branch).some(({ body }) => body.type === "play/mark") &&
  milestonesAtSaving(saved).goals.length > 0
