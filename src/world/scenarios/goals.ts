import { plus, type Micros } from "../../core/base/time.ts"
import type { Finding } from "./findings/contract.ts"
import type { Goal } from "./script/goal.ts"

/** The state of a goal. Frozen. */
export interface GoalState {
  readonly state: "waiting" | "open" | "passed" | "failed"
  /** When the goal opened and its time limit began. Until then it is "waiting". */
  readonly openedAt: Micros | undefined
  /** For an `Eventually` goal, the time since which its condition has held continuously. */
  readonly holdsSince: Micros | undefined
  /**
   * For an `Eventually` goal, whether the condition has been false, or without a value, at any time since the goal
   * opened. Until then the goal cannot pass before its deadline, because the fault that it tests may not have taken
   * effect yet.
   */
  readonly broken: boolean
  /** Whether the condition of an `Always` or `Never` goal has evaluated to true or false at least once. */
  readonly judged: boolean
  readonly decidedAt: Micros | undefined
  /** When a goal with a stage was met, if its test still failed after its condition had begun to hold. */
  readonly metAt?: Micros
  /** The author's feedback on why the goal is not met yet. */
  readonly why: string
  /** The values that the condition compared when the goal was decided: "0.54 > 0.6". */
  readonly evidence: string
  /** Set when the goal fails, if its evaluation can say why. */
  readonly finding?: Finding
  /** Changes that `preserve` noticed when the goal was decided, and that cost nothing. */
  readonly remarks?: readonly string[]
}

export const initialGoalState: GoalState = Object.freeze({
  state: "waiting",
  openedAt: undefined,
  holdsSince: undefined,
  broken: false,
  judged: false,
  decidedAt: undefined,
  why: "",
  evidence: "",
})

/** Whether a goal's condition holds. Undefined if it has no value, and "blind" if that is because etcd is down. */
export type Holds = boolean | undefined | "blind"

export const isDecided = ({ state }: GoalState): boolean => state === "passed" || state === "failed"

export const isSameState = (a: GoalState, b: GoalState): boolean =>
  (Object.keys(a) as (keyof GoalState)[]).every((field) => a[field] === b[field])

/** Starts the clock of a goal, unless it is running already. */
export const opened = (goal: GoalState, now: Micros): GoalState =>
  goal.state === "waiting" ? { ...goal, state: "open", openedAt: now } : goal

/**
 * A goal's state after one more evaluation. An `Eventually` goal passes once its condition has held for `stable`. If
 * the condition has held from the start, it passes no earlier than its deadline or, without one, than `faultObservedAt`.
 * `Always` and `Never` goals fail at the first violation, and are otherwise decided at their deadline. An `AtEnd` goal
 * stays open.
 */
export function advanceGoal(
  goal: Goal,
  before: GoalState,
  holds: Holds,
  now: Micros,
  faultObservedAt: Micros = now,
): GoalState {
  const state = opened(before, now)
  if (isDecided(state) || state.openedAt === undefined) return before
  const isPastDeadline = goal.within !== undefined && now >= plus(state.openedAt, goal.within)
  if (goal.mode === "AtEnd") return state
  if (goal.mode !== "Eventually") return advanceInvariant(goal, state, holds, isPastDeadline, now)
  const holdsSince = holds === true ? (state.holdsSince ?? now) : undefined
  const broken = state.broken || holds !== true
  const next: GoalState =
    state.holdsSince === holdsSince && state.broken === broken ? state : { ...state, holdsSince, broken }
  // If the condition began to hold before the deadline, the `stable` period may extend past it.
  const inTime =
    holdsSince !== undefined && (goal.within === undefined || holdsSince <= plus(state.openedAt, goal.within))
  const isStable = holdsSince !== undefined && now >= plus(holdsSince, goal.stable)
  const hasWaitedForFault = goal.within === undefined ? now >= faultObservedAt : isPastDeadline
  if (inTime && isStable && (next.broken || hasWaitedForFault)) return decided(next, "passed", now)
  return isPastDeadline && !inTime ? decided(next, "failed", now) : next
}

/**
 * Evaluates an `Always` or `Never` goal. Its condition may have no value at first, for example until an object exists.
 * The goal fails if the condition later loses its value (except while etcd is down), or has none at the deadline.
 */
function advanceInvariant(
  { mode }: Goal,
  before: GoalState,
  holds: Holds,
  isPastDeadline: boolean,
  now: Micros,
): GoalState {
  if (holds === (mode === "Never") || (holds === undefined && before.judged)) return decided(before, "failed", now)
  const state = typeof holds === "boolean" && !before.judged ? { ...before, judged: true } : before
  return isPastDeadline ? decided(state, typeof holds === "boolean" ? "passed" : "failed", now) : state
}

/**
 * Decides an undecided goal at the end of the run. An `Eventually` goal fails, and the others are judged by the current
 * value of their condition. An `Always` or `Never` goal that never opened passes.
 */
export function finalizeGoal({ mode }: Goal, state: GoalState, holds: Holds, now: Micros): GoalState {
  const isPassed =
    mode === "AtEnd"
      ? holds === true
      : mode !== "Eventually" && (holds === (mode === "Always") || state.state === "waiting")
  return decided(state, isPassed ? "passed" : "failed", now)
}

const decided = (state: GoalState, outcome: "passed" | "failed", now: Micros): GoalState => ({
  ...state,
  state: outcome,
  decidedAt: now,
})
