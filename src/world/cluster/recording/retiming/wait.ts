// The rule of retiming: an input waits until the replay has reached the milestones that came before it in the recorded
// run. A file can claim any milestone, so one that the replay does not reach within its limit moves nothing.
//
// For example, `kubectl rollout status` ended at 10 s, and the learner typed the next command at 11 s. If the rollout
// now ends at 14 s, that command and all that follows it move by 3 s.
import type { Sliced } from "../../../../core/base/slices.ts"
import { micros, millis, minutes, plus, seconds, type Micros } from "../../../../core/base/time.ts"
import type { Input, Milestones } from "../../../../core/sim/recording.ts"
import { isSetUp } from "../milestones.ts"
import type { CommandReplay, RunningCommand } from "./command-replay.ts"

const pollInterval = millis(100)
/** A command or a setup that needs more extra time than this is taken to hang. */
const waitMax = minutes(2)
/** Shorter, because a corrected check may never pass again. */
const goalWaitMax = seconds(30)

/** The simulated time that the waits of one replay may still look ahead. It bounds the work that a file can cause. */
export class WaitBudget {
  left: number = minutes(30)
}

/** Something that an input waits for. */
interface Awaited {
  readonly limit: Micros
  /** "missed" if it can no longer be reached. */
  stateIn(replay: CommandReplay): "pending" | "reached" | "missed"
}

const commandEnd = ({ run }: RunningCommand): Awaited => ({
  limit: waitMax,
  stateIn: (replay) => (replay.command(run) ? "pending" : "reached"),
})

const goalMet = (name: string): Awaited => ({
  limit: goalWaitMax,
  stateIn({ runState }) {
    const state = runState?.goals.get(name)?.state
    if (state === "passed") return "reached"
    return state === "failed" || !runState || runState.endedAt !== undefined ? "missed" : "pending"
  },
})

const setupEnd: Awaited = {
  limit: waitMax,
  stateIn({ runState }) {
    if (runState && isSetUp(runState)) return "reached"
    return !runState || runState.endedAt !== undefined ? "missed" : "pending"
  },
}

/** An edited or downloaded text answers a command's request for it, so that request needs no record. */
const requestFor = (run: string): Awaited => ({
  limit: waitMax,
  stateIn: (replay) => (replay.command(run)?.isAsking === false ? "pending" : "reached"),
})

/** The commands of these milestones that have not ended in the replay. */
function stillRunning(replay: CommandReplay, { commands = [] }: Milestones): readonly RunningCommand[] {
  const ended = new Set(commands)
  return ended.size === 0 ? [] : replay.running.filter(({ input }) => ended.has(input.number))
}

function awaitedBy(replay: CommandReplay, milestones: Milestones, input?: Input): Awaited[] {
  const { goals = [], setup } = milestones
  const body = input?.body
  const isAnswer = body?.type === "terminal/edited" || body?.type === "terminal/downloaded"
  return [
    ...stillRunning(replay, milestones).map(commandEnd),
    ...goals.map(goalMet),
    ...(setup ? [setupEnd] : []),
    ...(isAnswer ? [requestFor(body.run)] : []),
  ]
}

/**
 * How long after `due` the last of the milestones is reached, before an input or the saved moment. The replay runs no
 * further than it must, and never past `due`: a copy looks ahead.
 */
export function* waitFor(
  replay: CommandReplay,
  due: Micros,
  budget: WaitBudget,
  milestones: Milestones,
  input?: Input,
): Sliced<Micros> {
  const awaited = awaitedBy(replay, milestones, input)
  if (awaited.length === 0) return micros(0)
  const pendingIn = (each: CommandReplay): Awaited[] => awaited.filter((one) => one.stateIn(each) === "pending")
  // An input that is sent but not yet handled may start another scenario.
  yield* replay.runTo(micros(Math.min(due, replay.lastSentAt)))
  yield* replay.runTo(due, () => pendingIn(replay).length > 0)

  let pending = pendingIn(replay)
  if (pending.length === 0) return micros(0)
  const ahead = replay.fork()
  let wait = micros(0)
  // A goal often follows from a command, so its limit counts from the milestone before it.
  const isInTime = ({ limit }: Awaited): boolean => ahead.now - due < Math.min(wait + limit, waitMax)
  while (pending.some(isInTime) && budget.left > 0) {
    const inTime = pending.filter(isInTime)
    budget.left -= pollInterval
    yield* ahead.runTo(plus(ahead.now, pollInterval))
    if (inTime.some((one) => one.stateIn(ahead) === "reached")) wait = micros(ahead.now - due)
    pending = pending.filter((one) => one.stateIn(ahead) === "pending")
  }
  for (const hung of stillRunning(ahead, milestones)) replay.forget(hung)
  return wait
}
