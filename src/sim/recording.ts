import type { JsonObject } from "../base/json.ts"
import type { Micros } from "../base/time.ts"
import type { ActorId, Body } from "./types.ts"

/** An input from outside the simulation, timestamped for exact replay. A `to` of 0 addresses every shard's fabric. */
export interface Input<To = ActorId> {
  readonly at: Micros
  /** Starts at 1, and orders simultaneous inputs. */
  readonly number: number
  readonly to: To
  readonly body: Body
}

/** Everything needed to replay a history. */
export interface Recording {
  readonly version: 1 | 2
  /** The hash of the engine that recorded it. Another engine may produce a different history. */
  readonly engine: string
  readonly seed: number
  /** The wall-clock time at simulated time 0, in microseconds since 1970. */
  readonly epochMicros: number
  readonly topology: JsonObject
  readonly inputs: readonly Input[]
}

/** A session with all its branches. Inputs go to actor ids in memory, and to names (`Saved<string>`) when stored. */
export interface Saved<To = ActorId> {
  readonly version: 1 | 2
  /** The hash of the engine that recorded it. Another engine may produce a different history. */
  readonly engine: string
  readonly seed: number
  readonly epochMicros: number
  readonly topology: JsonObject
  readonly branches: readonly SavedBranch<To>[]
  /** The branch and time that were shown, with the history's hash if known. */
  readonly branch: number
  readonly now: Micros
  readonly hash?: string
  readonly outcomes?: Outcomes
}

/** The results of the shown branch when it was saved. Unlike the hash, another engine can reproduce these. */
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
  /** The number of initial inputs shared with its parent. `inputs` holds the rest. */
  readonly shared: number
  readonly inputs: readonly Input<To>[]
  readonly end: Micros
}
