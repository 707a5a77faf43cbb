// Chooses the moment from which "What changed?" compares. Times are in seconds.
import type { HistoryAction, Interval } from "../history/contract.ts"

const usualSeconds = 300
/** Failures that are this close together are one outage. */
const gapSeconds = 60
/** An action may take this long to cause a failure, which is more than the default toleration. */
const delaySecondsMax = 360

/**
 * Just before the latest outage, and before the action that led to it. Without an outage, the period has the last five
 * minutes and the latest action.
 */
export function periodStart(
  failures: readonly Interval[],
  actions: readonly Pick<HistoryAction, "at">[],
  { from: earliest, until: now }: Interval,
): number {
  let outage: number | undefined
  const latestFirst = failures
    .filter(({ from, until }) => until > earliest && from <= now)
    .toSorted((a, b) => Math.min(now, b.until) - Math.min(now, a.until))
  for (const { from, until } of latestFirst)
    if (outage === undefined || until + gapSeconds >= outage) outage = Math.min(outage ?? from, from)
  const [first, last] = outage === undefined ? [earliest, now] : [outage - delaySecondsMax, outage]
  const action = actions
    .map(({ at }) => at)
    .toSorted((a, b) => a - b)
    .findLast((at) => at >= first && at <= last)
  const start = Math.min(action ?? Infinity, outage ?? now - usualSeconds)
  return Math.min(now, Math.max(earliest, Math.ceil(start) - 1))
}
