import { deepFreeze } from "../../../../core/base/freeze.ts"
import { plus, type Micros } from "../../../../core/base/time.ts"
import type { Input, Saved } from "../../../../core/sim/recording.ts"

/** The rest of a recorded branch happens later by `by`. It begins at the time `from`, with the input `firstInput`. */
export interface Delay {
  readonly from: Micros
  readonly firstInput: number
  readonly by: Micros
}

/** The delays of each branch, by its ID. */
export type Delays = Readonly<Record<number, readonly Delay[]>>

/** The new time of a recorded moment. */
export const delayedTime = (at: Micros, delays: readonly Delay[] = []): Micros =>
  delays.reduce((sum, { from, by }) => (from <= at ? plus(sum, by) : sum), at)

/** The new time of an input. Of two simultaneous ones, only the second may have waited. */
export const delayedInputTime = ({ at, number }: Input, delays: readonly Delay[] = []): Micros =>
  delays.reduce((sum, { firstInput, by }) => (firstInput <= number ? plus(sum, by) : sum), at)

export function withDelays(saved: Saved, delays: Delays | undefined): Saved {
  if (!delays) return saved
  const on = (branch: number, at: Micros): Micros => delayedTime(at, delays[branch])
  return deepFreeze({
    ...saved,
    now: on(saved.branch, saved.now),
    branches: saved.branches.map((branch) => ({
      ...branch,
      forkedAt: on(branch.id, branch.forkedAt),
      end: on(branch.id, branch.end),
      inputs: branch.inputs.map((input) => ({ ...input, at: delayedInputTime(input, delays[branch.id]) })),
    })),
    ...(saved.moments && { moments: saved.moments.map((each) => ({ ...each, at: on(each.branch, each.at) })) }),
  })
}
