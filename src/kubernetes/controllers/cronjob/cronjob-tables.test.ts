import { parseDuration } from "../../../core/base/duration.ts"
import { equalJson } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { CronJob, Job } from "../../../core/api/kinds/batch/job-types.ts"
import { describeRows, type RowCheckers, type Row } from "../../../dev/testing/tables.ts"
import type { Plan, View } from "../runtime/contract.ts"
import { cronJob } from "./cronjob.ts"
import { byStart, jobFor, outdated } from "./jobs.ts"
import { lastDue, nextSyncTime } from "./times.ts"

const given = <T>(value: Row, field: string): T => value[field] as unknown as T
const at = (value: Row, field: string): Instant | undefined =>
  parseInstant(given<string | undefined>(value, field) ?? "")
const nowIn = (value: Row): Instant => at(value, "now") as Instant

/** Runs one reconcile of a CronJob against a fake cache that holds only it and `jobs`. */
function reconcileOnce(own: CronJob, jobs: readonly Job[], instant: Instant): Plan {
  const view = {
    now: 0 as Micros,
    instant,
    memory: () => undefined,
    by: () => jobs,
    get: (source: string, key: string) =>
      source === "cronJobs" ? own : jobs.find(({ metadata }) => key.endsWith(`/${metadata.name}`)),
  }
  return cronJob.reconcile("/mycronjob", view as unknown as View)
}

/**
 * Checks one row of upstream's test table. It builds upstream's fixture: a CronJob, and its previous Job if the row
 * says that it has run before.
 */
function syncs(value: Row): boolean {
  const [now, ranBefore, isActive, isListed] = [
    nowIn(value),
    given<boolean>(value, "ranPreviously"),
    given<boolean>(value, "stillActive"),
    given<boolean>(value, "jobPresentInCJActiveStatus"),
  ]
  const deadline = given<number | undefined>(value, "deadline") ?? -12_345
  const created =
    given<string | undefined>(value, "cronjobCreationTime") ??
    (ranBefore ? "2016-05-19T08:59:00Z" : "2016-05-19T09:59:00Z")
  const spec = {
    schedule: given<string>(value, "schedule"),
    suspend: given<boolean>(value, "suspend"),
    concurrencyPolicy: given<string>(value, "concurrencyPolicy"),
    ...(deadline === -12_345 ? {} : { startingDeadlineSeconds: deadline }),
    jobTemplate: { spec: {} },
  }
  const own = { metadata: { name: "mycronjob", uid: "cron", creationTimestamp: created }, spec } as unknown as CronJob
  if (!ranBefore) return matchesRow(value, own, [], now)
  const base = jobFor(own, at(value, "jobCreationTime") as Instant) as Job
  const job = {
    ...base,
    metadata: { ...base.metadata, uid: "1234" },
    status: isActive
      ? {}
      : { conditions: [{ type: "Complete", status: "True" }], completionTime: "2016-05-19T09:00:30Z" },
  } as Job
  const status = {
    lastScheduleTime: "2016-05-19T09:01:00Z",
    ...(isListed ? { active: [{ name: job.metadata.name, uid: "1234" }] } : {}),
  }
  return matchesRow(value, { ...own, status }, [job], now)
}

function matchesRow(value: Row, own: CronJob, jobs: readonly Job[], now: Instant): boolean {
  const plan = reconcileOnce(own, jobs, now)
  const writes = plan.type === "write" ? [...plan.writes, ...(plan.stages ?? []).flat()] : []
  const count = (method: string, end: string): boolean =>
    writes.some((write) => write.method === method && write.path.includes(end))
  return (
    count("POST", "/jobs") === given<boolean>(value, "expectCreate") &&
    count("DELETE", "/jobs/") === given<boolean>(value, "expectDelete")
  )
}

const missed = ["none", "few", "many"] as const

/**
 * A function per upstream Go test, which checks one row of that test's table. It returns undefined for rows that do not
 * apply here.
 */
const checks: RowCheckers = {
  // Skip rows that inject API errors, because `reconcile` only returns the requests to send. Also skip schedules with
  // "TZ=", which the API server rejects.
  TestControllerV2SyncCronJob: (value) =>
    ["jobCreateError", "jobGetErr"].some((field) => value[field] !== undefined) ||
    given<string>(value, "schedule").includes("TZ=")
      ? undefined
      : syncs(value),
  TestMostRecentScheduleTime(value) {
    const due = lastDue(given(value, "cj"), nowIn(value), given(value, "includeSDS"))
    if (given<boolean>(value, "wantErr")) return due === undefined
    return (
      due?.since === at(value, "expectedEarliestTime") &&
      due?.at === at(value, "expectedRecentTime") &&
      due?.missed === missed[given<number>(value, "expectedTooManyMissed")]
    )
  },
  TestNextScheduleTimeDuration: (value) =>
    (nextSyncTime(given(value, "cj"), nowIn(value)) ?? 0) - nowIn(value) ===
    parseDuration(given(value, "expectedDuration")),
  TestByJobStartTime: (value) =>
    equalJson(given<readonly Job[]>(value, "input").toSorted(byStart), given(value, "expected")),
  TestControllerV2CleanupFinishedJobs(value) {
    const jobs = given<readonly Job[]>(value, "finishedJobs").map((job) => ({
      ...job,
      status: { ...job.status, conditions: [{ type: "Complete", status: "True" }] },
    })) as readonly Job[]
    return equalJson(
      outdated(given(value, "cronJob"), jobs).map(({ metadata }) => metadata.name),
      given(value, "expectedDeletedJobs"),
    )
  },
}

/**
 * Upstream tests that do not apply, because here Jobs are found through an owner index and every change is reconciled
 * immediately.
 */
const skippedTests = ["TestControllerV2GetJobsToBeReconciled", "TestControllerV2UpdateCronJob"]

describeRows("cronjob", checks, skippedTests)
