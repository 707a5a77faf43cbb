/** How a site looks to its users. */
export type Availability = "up" | "failing" | "down"

/** How many of the latest results {@link nextAvailability} needs. */
export const resultsMax = 60

/** Successes in a row that make a site up. */
const upRunMin = 2
/** Failures in a row that make a site down. A site that has lost one of three servers often fails twice. */
const downRunMin = 3
/** A site that fails some requests has short runs of both kinds, so it takes a longer one to leave that state. */
const longRunMin = 8
const longRunMax = 30

/** The state after these results, oldest first, in which true is a success. Undefined while there are too few. */
export function nextAvailability(
  before: Availability | undefined,
  results: readonly boolean[],
): Availability | undefined {
  const runs = runsIn(results)
  const latest = runs.at(-1)
  if (!latest) return before
  const lastHealthy = runs.findLastIndex(({ isSuccess, length }) => isSuccess && length >= longRunMin)
  const earlier = runs.slice(lastHealthy + 1, -1)
  const isAlternating = runsIn(results.slice(-longRunMin)).length > 3
  const singleSuccesses = earlier.filter(({ isSuccess, length }) => isSuccess && length === 1)
  const isIntermittent = isAlternating || singleSuccesses.length > 1 || (before === "failing" && runs.length > 1)
  if (isIntermittent && latest.length < (latest.isSuccess ? longRunMin : failuresForOutage(earlier))) return "failing"
  if (latest.length < (latest.isSuccess ? upRunMin : downRunMin)) return before
  return latest.isSuccess ? "up" : "down"
}

/** Successes or failures in a row. */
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

/** A site that fails four requests in five often fails ten in a row, so an outage must far exceed its earlier runs. */
function failuresForOutage(earlier: readonly Run[]): number {
  const lengths = earlier.filter(({ isSuccess }) => !isSuccess).map(({ length }) => 3 * length)
  return Math.min(longRunMax, Math.max(longRunMin, ...lengths))
}
