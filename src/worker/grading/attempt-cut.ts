// A student can go on in a cluster after their attempt is over, or rewind it. Only the attempt is graded.
import { micros } from "../../core/base/time.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { inputDigest } from "../history/input-digest.ts"
import type { AttemptInputs } from "../protocol/class-sheet.ts"

/**
 * The recording of an attempt that had these inputs: `saved` itself if it shows nothing else before the attempt's end.
 * Undefined if no branch has them.
 */
export function cutToAttempt(saved: Saved, attempt: AttemptInputs): Saved | undefined {
  const { count, hash, endedAt = Infinity } = attempt
  const shownFirst = saved.branches.toSorted((a, b) => Number(b.id === saved.branch) - Number(a.id === saved.branch))
  const alike = shownFirst
    .map((branch) => ({ branch, all: inputsOf(saved, branch.id) }))
    .filter(({ all }) => inputDigest(all.slice(0, count)) === hash)
  const own = alike.filter(({ branch }) => branch.id === attempt.branch)
  const matching = own.length > 0 ? own : alike
  const untouched = matching.find(({ all }) => (all[count]?.at ?? Infinity) >= endedAt)
  const found = untouched ?? matching[0]
  if (!found) return undefined
  const { branch, all } = found
  if (found === untouched && branch.id === saved.branch) return saved
  const inputs = all.slice(0, count)
  const end = micros(Math.min(branch.end, all[count]?.at ?? Infinity))
  const { hash: _hash, outcomes: _outcomes, moments: _moments, ...rest } = saved
  const { parent: _parent, ...kept } = branch
  return { ...rest, branches: [{ ...kept, shared: 0, inputs, end }], branch: branch.id, now: end }
}
