import type { Micros } from "../base/time.ts"
import type { Asked } from "../scenarios/ask.ts"
import type { PlayInput } from "../scenarios/inputs.ts"

export type { Asked } from "../scenarios/ask.ts"
export type { PlayInput } from "../scenarios/inputs.ts"
export type { TaskListView, TaskReview, TaskView } from "../scenarios/task-view.ts"
export type { PlayView } from "../scenarios/view.ts"

/** What the page says of plays: scenarios and lessons. */
export type PlayOrder =
  /** Tells who directs plays something: an input of the recording. */
  | { readonly type: "play"; readonly input: PlayInput }
  /** Runs until an expression holds, for so long at most, and stops there; at full speed, or `speed` times as fast as the clock; answered by {@link Reached}. Part of no history. */
  | {
      readonly type: "until"
      readonly id: number
      readonly when: string
      readonly within: Micros
      readonly speed?: number
    }
  /** Asks for the values of expressions at the present moment; answered by {@link Evaluated}. Part of no history. */
  | { readonly type: "evaluate"; readonly id: number; readonly expressions: readonly string[] }

/** An `until` is over: its expression holds, or its time was up, or somebody stopped the clock, or it is none. */
export interface Reached {
  readonly type: "reached"
  readonly id: number
  readonly holds: boolean
  readonly error?: string
}

export interface Evaluated {
  readonly type: "evaluated"
  readonly id: number
  /** In the order in which they were asked. */
  readonly values: readonly Asked[]
}
