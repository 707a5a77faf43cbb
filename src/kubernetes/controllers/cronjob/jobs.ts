import type { JsonObject } from "../../../core/base/json.ts"
import { formatTime, type Instant } from "../../../core/base/instant.ts"
import type { CronJob, Job } from "../../../core/api/kinds/batch/job-types.ts"
import { zoneOffset } from "../../../core/api/time-zone.ts"
import { finishedConditionOf } from "../job/finished.ts"
import { controllerRefTo } from "../ownership.ts"

export const kind = { apiVersion: "batch/v1", kind: "CronJob" }

export type Status = NonNullable<CronJob["status"]>
type Reference = NonNullable<Status["active"]>[number]

/**
 * The name of the Job for the scheduled time `at`. It depends only on the CronJob's name and that time, so a retry
 * cannot create a second Job.
 */
export const jobName = ({ metadata }: CronJob, at: Instant): string => `${metadata.name}-${Math.floor(at / 60_000_000)}`

/** The Job for a scheduled time, annotated with that time in the CronJob's time zone. Upstream: getJobFromTemplate2. */
export function jobFor(cronJob: CronJob, at: Instant): JsonObject {
  const { metadata: { labels, annotations } = {}, spec } = cronJob.spec?.jobTemplate ?? {}
  const metadata = {
    name: jobName(cronJob, at),
    namespace: cronJob.metadata.namespace ?? "",
    ...(labels ? { labels } : {}),
    annotations: {
      ...annotations,
      "batch.kubernetes.io/cronjob-scheduled-timestamp": zoned(at, cronJob.spec?.timeZone),
    },
    ownerReferences: [{ ...controllerRefTo(kind, cronJob) }],
  }
  return { apiVersion: "batch/v1", kind: "Job", metadata, spec } as unknown as JsonObject
}

/** Formats a time with the zone's UTC offset, such as "2026-01-01T13:00:00+01:00". */
function zoned(at: Instant, zone = "UTC"): string {
  const offset = Math.round(zoneOffset(zone, at) / 60_000_000)
  if (offset === 0) return formatTime(at)
  const size = Math.abs(offset)
  const two = (value: number): string => String(value).padStart(2, "0")
  return `${formatTime((at + offset * 60_000_000) as Instant).slice(0, -1)}${offset < 0 ? "-" : "+"}${two(Math.floor(size / 60))}:${two(size % 60)}`
}

const referenceTo = ({ metadata: { namespace, name, uid, resourceVersion } }: Job): Reference =>
  ({ kind: "Job", namespace, name, uid, apiVersion: "batch/v1", resourceVersion }) as Reference

/**
 * Changes that are not yet in the CronJob's status: the Job that was created (`made`), its scheduled time (`at`), and
 * the UIDs of the Jobs that it `replaced`.
 */
export interface PendingChanges {
  readonly made?: Job
  readonly at?: string
  readonly replaced?: readonly string[]
}

/** The status computed from the existing Jobs, and the Events to record for the changes. */
export interface StatusUpdate {
  readonly status: Status
  readonly events: readonly { readonly type: "Normal" | "Warning"; readonly reason: string; readonly message: string }[]
}

export function computeStatus(
  { status = {} }: CronJob,
  jobs: readonly Job[],
  { made: created, at, replaced = [] }: PendingChanges,
): StatusUpdate {
  const byUid = new Map(jobs.map((job) => [job.metadata.uid, job]))
  const before = (status.active ?? []).filter(({ uid }) => !replaced.includes(uid ?? ""))
  const active = before.filter(({ uid }) => byUid.has(uid) && !finishedConditionOf(byUid.get(uid) as Job))
  const added =
    created &&
    !finishedConditionOf(byUid.get(created.metadata.uid) ?? created) &&
    !active.some(({ uid }) => uid === created.metadata.uid)
      ? [referenceTo(created)]
      : []
  const ends = jobs.flatMap((job) =>
    finishedConditionOf(job)?.type === "Complete" ? (job.status?.completionTime ?? []) : [],
  )
  const last = [...ends, ...(status.lastSuccessfulTime ? [status.lastSuccessfulTime] : [])].toSorted().at(-1)
  const { active: _, ...others } = status
  const events = before
    .filter((each) => !active.includes(each))
    .map(({ name = "", uid }) => {
      const job = byUid.get(uid)
      return job
        ? {
            type: "Normal" as const,
            reason: "SawCompletedJob",
            message: `Saw completed job: ${name}, condition: ${finishedConditionOf(job)?.type}`,
          }
        : { type: "Normal" as const, reason: "MissingJob", message: `Active job went missing: ${name}` }
    })
  const unexpected = jobs.filter(
    (job) =>
      !finishedConditionOf(job) &&
      ![...active, ...added].some(({ uid }) => uid === job.metadata.uid) &&
      !replaced.includes(job.metadata.uid ?? ""),
  )
  return {
    status: {
      ...others,
      ...(active.length + added.length > 0 ? { active: [...active, ...added] } : {}),
      ...(at === undefined ? {} : { lastScheduleTime: at }),
      ...(last === undefined ? {} : { lastSuccessfulTime: last }),
    },
    events: [
      ...events,
      ...unexpected.map(({ metadata }) => ({
        type: "Warning" as const,
        reason: "UnexpectedJob",
        message: `Saw a job that the controller did not create or forgot: ${metadata.name}`,
      })),
    ],
  }
}

/**
 * The finished Jobs beyond the history limits: the completed ones, then the failed ones, each in order of start time.
 * Upstream: cleanupFinishedJobs.
 */
export function outdated({ spec }: CronJob, jobs: readonly Job[]): readonly Job[] {
  const beyond = (end: string, limit: number | undefined): readonly Job[] => {
    const ended = jobs.filter((job) => finishedConditionOf(job)?.type === end).toSorted(byStart)
    return limit === undefined ? [] : ended.slice(0, Math.max(0, ended.length - limit))
  }
  return [...beyond("Complete", spec?.successfulJobsHistoryLimit), ...beyond("Failed", spec?.failedJobsHistoryLimit)]
}

/** Sorts by start time, then by name. Jobs that have not started come last. */
export function byStart(a: Job, b: Job): number {
  const order = ({ metadata, status }: Job): string => `${status?.startTime ?? "~"} ${metadata.name}`
  return order(a) < order(b) ? -1 : order(a) > order(b) ? 1 : 0
}
