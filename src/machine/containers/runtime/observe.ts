import type { State } from "../../../core/sim/types.ts"
import type { RuntimeState } from "./state.ts"

/** The tags of the pull calls that a runtime has not answered, for an observer. Any other process has none. */
export const pendingPullsOf = (state: State): readonly string[] =>
  (state as Partial<RuntimeState>).puller?.queue.values().map(({ tag }) => tag) ?? []
