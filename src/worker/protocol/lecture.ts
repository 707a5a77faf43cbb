import type { Micros } from "../../core/base/time.ts"
import type { Moment, Saved } from "../../core/sim/recording.ts"

export { momentLimits } from "../../world/cluster/recording/limits.ts"
export type { Moment, Prediction } from "../../core/sim/recording.ts"

export type LectureRequest =
  /** Replaces the moments that are saved with the cluster. */
  | { readonly type: "moments"; readonly moments: readonly Moment[] }
  /** Replays a branch up to `until` in a copy of the cluster. Answered by {@link Replayed}. */
  | { readonly type: "replay"; readonly id: number; readonly branch: number; readonly until: Micros }

/** A saved cluster without the lecturer's notes. */
export const withoutNotes = <To>(saved: Saved<To>): Saved<To> =>
  saved.moments ? { ...saved, moments: saved.moments.map(({ notes: _notes, ...moment }) => moment) } : saved

/** What happens on a branch, in order. */
export interface Replayed {
  readonly type: "replayed"
  readonly id: number
  readonly terminal: readonly TerminalRecord[]
  /** The times of actions, of output and of changes to objects, rounded down to a tenth of a second. */
  readonly activity: readonly Micros[]
}

/** What one of the user's shells showed. `run` identifies the command line. */
export type TerminalRecord = { readonly at: Micros; readonly run: string } &
  /** `host` is absent on the laptop, and `shell` for a command that a button ran. */
  (
    | { readonly type: "line"; readonly line: string; readonly host?: string; readonly shell?: string }
    /** Output, or the echo of what was typed for a running command. */
    | { readonly type: "text"; readonly text: string }
    | { readonly type: "end"; readonly directory?: string }
  )
