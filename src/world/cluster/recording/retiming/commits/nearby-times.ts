// Enumerates the times that a chain of commits may have had. Each can have moved by its own amount, so the combinations
// are too many to try. The nth most plausible shift of a commit has the weight n, and a combination the product.
import { redraft, versionAt, type MadeCommit, type Version } from "./made-commit.ts"

/** The farthest that a commit is taken to be from a plausible time, in seconds. */
const distanceMax = 180
/** A commit that directly follows an input moves only if Git itself has become slower. */
const inputWeight = 32

/** The shift of the last commit that went by the clock, and by how much that exceeded the one before. */
interface Trend {
  readonly shift: number
  readonly growth: number
}

const noTrend: Trend = { shift: 0, growth: 0 }

/**
 * Puts each combination of at most `weightMax` into `versions`, and yields each commit as it gets a new version.
 * `chain` lists a commit after those that it needs.
 */
export function* tryNearbyTimes(
  chain: readonly MadeCommit[],
  versions: Map<MadeCommit, Version>,
  weightMax: number,
  trend: Trend = noTrend,
): Generator<readonly [MadeCommit, Version]> {
  const [commit, ...later] = chain
  if (!commit) return
  const madeAt = redraft(commit, versions)
  const followsInput = commit.source === "input"
  let rank = 0
  for (const shift of followsInput ? shiftsAround([0]) : plausibleShifts(commit, trend)) {
    const weight = followsInput && rank > 0 ? rank * inputWeight : rank + 1
    if (weight > weightMax) return
    rank++
    const version = versionAt(madeAt, commit.expectedSeconds + shift)
    versions.set(commit, version)
    yield [commit, version]
    const next = followsInput ? trend : { shift, growth: shift - trend.shift }
    yield* tryNearbyTimes(later, versions, weightMax / weight, next)
  }
}

/** It moved like the commit before it, or not at all, or as much again, or regardless of the replay's waits. */
const plausibleShifts = ({ waitedSeconds }: MadeCommit, { shift, growth }: Trend): Iterable<number> =>
  shiftsAround([shift, 0, shift + growth, waitedSeconds])

/** Widens around the first centre twice as fast as around the others. Engines more often become slower than faster. */
function* shiftsAround([first = 0, ...others]: readonly number[]): Generator<number> {
  const seen = new Set<number>()
  for (let distance = 0; distance <= distanceMax; distance++) {
    const half = (distance - 1) / 2
    const nearOthers = Number.isInteger(half) ? others.flatMap((centre) => [centre - half, centre + half]) : []
    for (const shift of [first - distance, first + distance, ...nearOthers]) {
      if (!seen.has(shift)) yield shift
      seen.add(shift)
    }
  }
}
