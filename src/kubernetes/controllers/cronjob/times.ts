import { seconds, type Micros } from "../../../core/base/time.ts"
import { nextTime, parseSchedule, type Schedule } from "../../../core/api/cron-schedule.ts"
import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { CronJob } from "../../../core/api/kinds/batch/job-types.ts"

/** A CronJob's most recent scheduled time, and how many earlier ones were missed. */
export interface Due {
  /**
   * The start of the search: the last schedule time or else the CronJob's creation, moved forward to the starting
   * deadline if that applies and is later.
   */
  readonly since: Instant
  readonly at: Instant | undefined
  readonly missed: "none" | "few" | "many"
}

/** The delay between a scheduled time and its reconcile, which allows for clock skew. */
const delay = 100_000 as Micros

const zoneOf = ({ spec }: CronJob): string => spec?.timeZone ?? "UTC"

/** Parses the schedule. This should not fail, because the API server has validated it. */
function scheduleOf({ spec }: CronJob): Schedule | undefined {
  const parsed = parseSchedule(spec?.schedule ?? "")
  return parsed.ok ? parsed.value : undefined
}

const instantOf = (text: string | undefined): Instant | undefined =>
  text === undefined ? undefined : parseInstant(text)

/**
 * Finds the most recent scheduled time up to `now`. Returns undefined for a schedule that never fires, such as "59 23
 * 31 2 *". If `withDeadline` is set, times older than `startingDeadlineSeconds` are ignored. Upstream:
 * mostRecentScheduleTime.
 */
export function lastDue(cronJob: CronJob, now: Instant, withDeadline: boolean): Due | undefined {
  const { metadata, spec, status } = cronJob
  const lastScheduled = instantOf(status?.lastScheduleTime) ?? instantOf(metadata.creationTimestamp) ?? now
  const deadline =
    withDeadline && spec?.startingDeadlineSeconds !== undefined
      ? now - seconds(spec.startingDeadlineSeconds)
      : -Infinity
  const since = Math.max(lastScheduled, deadline) as Instant
  const schedule = scheduleOf(cronJob)
  const next = (after: Instant): Instant | undefined => schedule && nextTime(schedule, after, zoneOf(cronJob))
  const first = next(since)
  const second = first === undefined ? undefined : next(first)
  if (first === undefined || second === undefined) return undefined
  if (now < first) return { since, at: undefined, missed: "none" }
  if (now < second) return { since, at: first, missed: "none" }
  // Estimate the number of missed times from the gap between the first two. Then search for the latest time, starting
  // one gap before its estimated position. An irregular schedule may have no time in that window.
  const gap = second - first
  const passed = Math.floor((now - first) / gap)
  let last: Instant | undefined
  for (let at = next((first + (passed - 1) * gap) as Instant); at !== undefined && at <= now; at = next(at)) last = at
  return { since, at: last, missed: passed + 1 > 100 ? "many" : "few" }
}

/** When to reconcile a CronJob next. Upstream: nextScheduleTimeDuration. */
export function nextSyncTime(cronJob: CronJob, now: Instant): Instant | undefined {
  const due = lastDue(cronJob, now, false)
  const from = due?.at ?? (due?.missed === "none" ? due.since : now)
  const schedule = scheduleOf(cronJob)
  const at = schedule && nextTime(schedule, from, zoneOf(cronJob))
  return at === undefined ? undefined : ((at + delay) as Instant)
}
