import { minutes, seconds, type Micros } from "../../../core/base/time.ts"
import type { Instant } from "../../../core/base/instant.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { allFailuresBefore, endedAt } from "./pods.ts"

/** The number of Pod failures since the last success, and the time of the latest failure. Immutable. */
export interface Failures {
  readonly count: number
  readonly last?: Instant
}

const backoffInitial = seconds(10)
const backoffMax = minutes(10)

/** Updates the failure count, given the finish times of the Pods that have newly succeeded or failed. */
export function failuresWith(known: Failures, succeeded: readonly Instant[], failed: readonly Instant[]): Failures {
  const since = succeeded.length > 0 ? Math.max(...succeeded) : -Infinity
  const after = failed.filter((at) => at > since)
  if (succeeded.length > 0)
    return after.length > 0 ? { count: after.length, last: Math.max(...after) as Instant } : { count: 0 }
  return after.length > 0 ? { count: known.count + after.length, last: Math.max(...after) as Instant } : known
}

/**
 * The remaining back-off before the next Pod. It starts at ten seconds and doubles with each failure, up to ten
 * minutes.
 */
export function waitAfter(
  { count, last }: Failures,
  now: Instant,
  shortest = backoffInitial,
  longest = backoffMax,
): Micros {
  if (count === 0 || last === undefined) return 0 as Micros
  const wait = Math.min(longest, shortest * (1 << Math.min(30, count - 1)))
  return Math.max(0, last + wait - now) as Micros
}

/** The remaining back-off for one completion index of an Indexed Job, given its last failed Pod. */
export const waitAfterPod = (failed: Pod | undefined, now: Instant): Micros =>
  failed ? waitAfter({ count: allFailuresBefore(failed) + 1, last: endedAt(failed) }, now) : (0 as Micros)
