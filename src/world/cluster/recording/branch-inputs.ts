import type { Input, Saved } from "../../../core/sim/recording.ts"
import type { CommitTime } from "../../../core/sim/commit-times.ts"

/**
 * All inputs of a branch (one alternative history of a saved cluster), including those that it shares with its
 * ancestors. Empty for an unknown branch.
 */
export function inputsOf<To>({ branches }: Pick<Saved<To>, "branches">, id: number): readonly Input<To>[] {
  const branch = branches.find((each) => each.id === id)
  if (!branch) return []
  return branch.parent === undefined
    ? branch.inputs
    : [...inputsOf({ branches }, branch.parent).slice(0, branch.shared), ...branch.inputs]
}

/** The times of a branch's Git commits, which a replay of its inputs needs. */
export const commitsOf = <To>({ branches }: Pick<Saved<To>, "branches">, id: number): readonly CommitTime[] =>
  branches.find((each) => each.id === id)?.commits ?? []
