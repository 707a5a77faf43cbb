// Chooses the interval that the History view shows by default.
import type { HistoryAction, Interval } from "./contract.ts"
import { toSeconds } from "./intervals.ts"
import type { Track } from "./tracks.ts"

/** In a healthy cluster, an action after this many seconds without a change begins a new story. */
const pauseSeconds = 8
/** Otherwise it takes this long, which is more than the default toleration and the longest back-off. */
const longPauseSeconds = 360
export const storySecondsMax = 900

/** The axis grows in steps, so that the drawing does not shift all the time. */
const lengths = [10, 15, 20, 30, 45, 60, 90, 120, 180, 240, 300, 420, 600, storySecondsMax]

/** The latest changes, with the action that led to them. It may end in the future. Undefined if nothing has changed. */
export function latestStory(
  tracks: readonly Track[],
  actions: readonly HistoryAction[],
  failedRequests: readonly Interval[],
  { from: since, until: now }: Interval,
): Interval | undefined {
  const statuses = tracks.flatMap((track) => track.statuses)
  const changes = [
    ...statuses.flatMap(({ from, until }) => [from, until]),
    ...tracks.flatMap(({ marks }) => marks.map(({ at }) => toSeconds(at))),
    ...failedRequests.map(({ until }) => until),
  ]
    .filter((at) => at > since && at < Infinity)
    .toSorted((a, b) => a - b)
  const last = changes.at(-1)
  if (last === undefined) return undefined
  const problems = statuses.filter(({ look }) => look !== "ready" && look !== "completed")
  let start = last
  for (const [i, at] of changes.entries()) {
    const previous = changes[i - 1] ?? -Infinity
    if (at - previous < pauseSeconds) continue
    const earliest = Math.max(since, previous + pauseSeconds, at - longPauseSeconds)
    const action = actions.findLast((each) => earliest <= each.at && each.at <= at)
    const wasHealthy = !problems.some(({ from, until }) => from <= previous && previous < until)
    if (at - previous > longPauseSeconds || (action && wasHealthy)) start = action?.at ?? at
  }
  // The story goes on for a while if something that it broke is still broken.
  const isUnresolved = problems.some(({ from, until }) => from >= start && until === Infinity)
  const end = isUnresolved ? Math.min(now, last + Math.max(30, last - start)) : last
  const length = lengths.find((each) => each * 0.88 >= end - start)
  if (length !== undefined) return { from: start - length / 15, until: start + (length * 14) / 15 }
  const until = Math.min(Math.ceil(end / 60), Math.ceil(last / 60) + 1) * 60 + 30
  return { from: until - storySecondsMax, until }
}
