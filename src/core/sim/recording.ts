import type { JsonObject } from "../base/json.ts"
import type { Micros } from "../base/time.ts"
import type { ActorId, Body } from "./types.ts"
import type { CommitTime } from "./commit-times.ts"

/**
 * An input from outside the simulation, timestamped for exact replay. A `to` of 0 addresses the simulation as a whole,
 * for example to add a network fault or a host.
 */
export interface Input<To = ActorId> {
  readonly at: Micros
  /** Starts at 1, and orders simultaneous inputs. */
  readonly number: number
  readonly to: To
  readonly body: Body
  /** The simulation never reads it. Absent in the recordings of 0.5.0 and earlier releases. */
  readonly after?: Milestones
}

/** What had happened between an input and the one before it. An engine with other timings waits for these. */
export interface Milestones {
  /** The commands that had ended, by the numbers of their inputs. */
  readonly commands?: readonly number[]
  /** The goals that had passed. */
  readonly goals?: readonly string[]
  /** Whether a scenario had finished its setup and its past. */
  readonly setup?: boolean
}

/** Everything needed to replay a simulation run exactly. */
export interface Recording {
  readonly version: 1 | 2
  /**
   * A hash that identifies the version of the simulation code (the engine) that recorded it. Another version may replay
   * it differently.
   */
  readonly engine: string
  readonly seed: number
  /** The wall-clock time at simulated time 0, in microseconds since 1970. */
  readonly epochMicros: number
  readonly topology: JsonObject
  readonly inputs: readonly Input[]
  readonly commits?: readonly CommitTime[]
}

/**
 * A saved session with all its branches, which are the alternative timelines created by acting in the past. In memory,
 * inputs are addressed by actor ID. In storage, they are addressed by name (`Saved<string>`).
 */
export interface Saved<To = ActorId> {
  readonly version: 1 | 2
  /**
   * A hash that identifies the version of the simulation code (the engine) that recorded it. Another version may replay
   * it differently.
   */
  readonly engine: string
  /** The other engines that have saved it. Only for a lesson in which an experiment was passed. */
  readonly earlierEngines?: readonly string[]
  readonly seed: number
  readonly epochMicros: number
  readonly topology: JsonObject
  readonly branches: readonly SavedBranch<To>[]
  /**
   * `branch` and `now` are the branch and time that were on screen. `hash` is the hash of that branch's events up to
   * then, if known.
   */
  readonly branch: number
  readonly now: Micros
  readonly hash?: string
  readonly outcomes?: Outcomes
  readonly sitting?: Sitting
  /** In the order of the lecture. Absent if there are none. */
  readonly moments?: readonly Moment[]
}

/** An attempt at an exam as the student's browser measured it. No replay reads it, or can confirm it. */
export interface Sitting {
  /** The scenario's name. */
  readonly scenario: string
  /** Starts at 1 for each name in each browser. */
  readonly attempt: number
  /** In milliseconds since 1970. */
  readonly startedAt: number
  /** The real time from the start until the exam ended or was saved, including pauses. */
  readonly elapsedMillis: number
  readonly pauses: number
  readonly pausedMillis: number
  readonly state: "preparing" | "running" | "paused" | "ended"
}

/** A named time on a branch, which a lecture steps to. It has no effect on the simulation. */
export interface Moment {
  readonly name: string
  readonly branch: number
  readonly at: Micros
  readonly notes?: string
  readonly prediction?: Prediction
  /** What the page shows there. The engine only limits its size. */
  readonly view: JsonObject
}

/** A question for the audience. `answer` is an index of `choices`. */
export interface Prediction {
  readonly question: string
  readonly choices: readonly string[]
  readonly answer: number
  readonly explanation: string
}

/**
 * The results of the branch that was on screen when the session was saved. Unlike `Saved.hash`, they can be reproduced
 * by another version of the simulation code.
 */
export interface Outcomes {
  /** How each finished command ended, by the number of its input. */
  readonly actions: Readonly<Record<string, string>>
  /** The state of goals, workloads and Nodes. */
  readonly state: Readonly<Record<string, string>>
}

export interface SavedBranch<To = ActorId> {
  readonly id: number
  readonly name: string
  readonly parent?: number
  readonly forkedAt: Micros
  /** The number of inputs at the start of the branch that it shares with its parent. `inputs` holds the rest. */
  readonly shared: number
  readonly inputs: readonly Input<To>[]
  readonly end: Micros
  /** All of its Git commits, including those from before the fork. Absent in the recordings of 0.3.0. */
  readonly commits?: readonly CommitTime[]
}
