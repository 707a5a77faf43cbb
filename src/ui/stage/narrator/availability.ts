/** How a site looks to its users. */
export type Availability = "up" | "failing" | "down"

/** How many of the latest results {@link nextAvailability} needs. */
export const resultsMax = 60

/** Successes in a row that make a site up. */
const upRunMin = 2
/** Failures in a row that make a site down. A site that has lost one of three servers often fails twice. */
const downRunMin = 3
/** The bounds of the run that ends intermittent failures. */
const longRun = { min: 8, max: 30 }

/** The state after these results, oldest first, in which true is a success. Undefined while there are too few. */
export function nextAvailability(
  before: Availability | undefined,
  results: readonly boolean[],
): Availability | undefined {
  const runs = runsIn(results)
  const latest = runs.at(-1)
  if (!latest) return before
  const isAlternating = runsIn(results.slice(-longRun.min)).length > 3
  const isolatedResults = runs.slice(1, -1).filter(({ length }) => length === 1)
  const isIntermittent = isAlternating || isolatedResults.length > 1 || (before === "failing" && runs.length > 1)
  if (isIntermittent && latest.length < convincingLength(runs, latest.isSuccess)) return "failing"
  if (latest.length < (latest.isSuccess ? upRunMin : downRunMin)) return before
  return latest.isSuccess ? "up" : "down"
}

/** Equal results in a row. */
interface Run {
  readonly isSuccess: boolean
  length: number
}

function runsIn(results: readonly boolean[]): readonly Run[] {
  const runs: Run[] = []
  for (const isSuccess of results) {
    const last = runs.at(-1)
    if (last?.isSuccess === isSuccess) last.length++
    else runs.push({ isSuccess, length: 1 })
  }
  return runs
}

/**
 * A site that fails four requests in five often fails ten in a row, so a run means a change only if it is three times
 * as long as the earlier ones. The first run does not count, because it may be from before the failures began.
 */
function convincingLength(runs: readonly Run[], isSuccess: boolean): number {
  const earlier = runs.slice(1, -1).filter((run) => run.isSuccess === isSuccess)
  return Math.min(longRun.max, Math.max(longRun.min, ...earlier.map(({ length }) => 3 * length)))
}
