import { equalJson } from "../../../core/base/json.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { formatRfc1123, formatTime, type Instant } from "../../../core/base/instant.ts"
import type { CronJob, Job } from "../../../core/api/kinds/batch/job-types.ts"
import { controllerOf } from "../../../core/api/meta.ts"
import { collectionPath, objectPath } from "../../../core/api/path.ts"
import { involving, type EventDraft } from "../../client/event-correlation.ts"
import {
  namespaceTerminatingKey,
  readOf,
  serverMessagePlaceholder,
  settled,
  sources,
  type Controller,
  type Plan,
  type ControllerEvent,
  type View,
  type Write,
} from "../runtime/contract.ts"
import { ownersOf } from "../ownership.ts"
import {
  jobFor,
  jobName,
  kind,
  outdated,
  computeStatus,
  type PendingChanges,
  type StatusUpdate,
  type Status,
} from "./jobs.ts"
import { lastDue, nextSyncTime } from "./times.ts"

/**
 * The CronJob controller: creates a Job at each scheduled time, subject to the concurrency policy, and deletes old
 * Jobs. A CronJob is reconciled when it or one of its Jobs changes, and 100 ms after each scheduled time.
 */
export const cronJob: Controller = {
  name: "cronjob",
  account: "cronjob-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["cronJobs", "jobs"],
  wakes: ({ source, key, object, before }, view) =>
    source === "cronJobs" ? [key] : ownersOf("cronJobs", kind.kind, view, before, object),
  reconcile(key, view) {
    const own = view.get<CronJob>("cronJobs", key)
    if (!own)
      return {
        ...settled,
        remember: { [createdKey(key)]: null, [requestKey(key)]: null, [namespaceTerminatingKey(key)]: null },
      }
    const jobs = view
      .by<Job>("jobs", "owner", own.metadata.uid ?? "")
      .filter((job) => controllerOf(job)?.uid === own.metadata.uid)
    const created = view.memory<Job>(createdKey(key))
    const request = view.memory<JobRequest>(requestKey(key))
    const seen = computeStatus(own, jobs, created && request ? { made: created, ...request } : {})
    const isIdle =
      own.metadata.deletionTimestamp !== undefined ||
      own.spec?.suspend === true ||
      view.memory(namespaceTerminatingKey(key)) === true
    const plan = created || isIdle ? settled : createDueJob({ own, jobs, seen, key, view })
    return plan.type === "write" ? plan : cleanUpAndUpdateStatus({ own, jobs, seen, key, view }, isIdle, plan)
  },
}

/**
 * The scheduled time of a Job that is being created, and the UIDs of the Jobs that it replaces. The controller keeps
 * this between reconciles (`view.memory`) under `requestKey`, and keeps the created Job under `createdKey`.
 */
type JobRequest = Pick<PendingChanges, "at" | "replaced">
const requestKey = (key: string): string => `${key}|order`
const createdKey = (key: string): string => `${key}|made`

interface SyncInput {
  readonly own: CronJob
  readonly jobs: readonly Job[]
  readonly seen: StatusUpdate
  readonly key: string
  readonly view: View
}

/** Creates the Job that is due, or records why not. Upstream: syncCronJob. */
function createDueJob({ own, jobs, seen, key, view }: SyncInput): Plan {
  const { spec, status } = own
  const due = lastDue(own, view.instant, true)
  if (!due)
    return {
      ...settled,
      events: [
        newEvent(
          own,
          "Warning",
          "InvalidSchedule",
          `invalid schedule: ${spec?.schedule} : time difference between two schedules is less than 1 second`,
        ),
      ],
    }
  const late =
    due.missed === "many"
      ? [
          newEvent(
            own,
            "Warning",
            "TooManyMissedTimes",
            "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew",
          ),
        ]
      : []
  const { at } = due
  if (at === undefined || at > view.instant) return { ...settled, events: late }
  if (spec?.startingDeadlineSeconds !== undefined && at + seconds(spec.startingDeadlineSeconds) < view.instant)
    return {
      ...settled,
      events: [
        ...late,
        newEvent(own, "Warning", "MissSchedule", `Missed scheduled time to start a job: ${formatRfc1123(at)}`),
      ],
    }
  const name = jobName(own, at)
  const active = seen.status.active ?? []
  if (active.some((each) => each.name === name) || status?.lastScheduleTime === formatTime(at)) return settled
  if (spec?.concurrencyPolicy === "Forbid" && active.length > 0)
    return {
      ...settled,
      events: [
        ...late,
        newEvent(
          own,
          "Normal",
          "JobAlreadyActive",
          "Not starting job because prior execution is running and concurrency policy is Forbid",
        ),
      ],
    }
  const request = {
    at: formatTime(at),
    replaced: spec?.concurrencyPolicy === "Replace" ? active.map(({ uid = "" }) => uid) : [],
  }
  const known = view.get<Job>("jobs", `${own.metadata.namespace}/${name}`)
  // A Job with this name already exists. If this CronJob owns it, it was created but not yet recorded in the status, so
  // record it now. Otherwise it blocks this run.
  if (known)
    return jobs.includes(known)
      ? { ...settled, remember: { [createdKey(key)]: known, [requestKey(key)]: request }, wake: [key] }
      : settled
  const replaced = jobs
    .filter(({ metadata }) => request.replaced.includes(metadata.uid ?? ""))
    .map((job) => removal(own, job))
  const post: Write = {
    method: "POST",
    path: collectionPath(sources.jobs, own.metadata.namespace),
    body: jobFor(own, at),
    sees: { source: "jobs" },
    keep: createdKey(key),
    done: newEvent(own, "Normal", "SuccessfulCreate", "Created job {name}"),
    refused: newEvent(own, "Warning", "FailedCreate", `Error creating job: ${serverMessagePlaceholder}`),
  }
  const [writes = [], ...stages] = [replaced, [post]].filter((stage) => stage.length > 0)
  return {
    type: "write",
    writes,
    stages,
    events: late,
    remember: { [requestKey(key)]: request },
    because: {
      say: "cronjob/due",
      about: { name: own.metadata.name, job: name, replaced: replaced.length },
      read: [readOf(own)],
    },
  }
}

/**
 * Deletes old Jobs and updates the status. If neither is needed, waits for the next scheduled time, unless `isIdle` is
 * set.
 */
function cleanUpAndUpdateStatus({ own, jobs, seen, key, view }: SyncInput, isIdle: boolean, plan: Plan): Plan {
  const events = [
    ...(plan.events ?? []),
    ...seen.events.map(({ type, reason, message }) => newEvent(own, type, reason, message)),
  ]
  const stale = outdated(own, jobs).map((job) => removal(own, job))
  const hasChanged = !equalJson(seen.status, own.status ?? {})
  const [writes, ...stages] = [stale, hasChanged ? [statusWrite(own, seen.status)] : []].filter(
    (stage) => stage.length > 0,
  )
  if (writes)
    return {
      type: "write",
      writes,
      stages,
      events,
      ...(plan.remember ? { remember: plan.remember } : {}),
      because: {
        say: "cronjob/books",
        about: { name: own.metadata.name, active: seen.status.active?.length ?? 0, removed: stale.length },
        read: [readOf(own)],
      },
    }
  // The created Job is now in the status, so forget it, which allows the next run to start.
  const cleared =
    view.memory(createdKey(key)) === undefined
      ? {}
      : { remember: { [createdKey(key)]: null, [requestKey(key)]: null }, wake: [key] }
  const rest = {
    events,
    ...cleared,
    ...(plan.remember ? { remember: plan.remember } : {}),
    ...(plan.wake ? { wake: plan.wake } : {}),
  }
  const next = isIdle ? undefined : nextSyncTime(own, view.instant)
  if (next === undefined) return { ...settled, ...rest }
  return {
    type: "wait",
    until: (view.now + next - view.instant) as Micros,
    why: "cronjob/next",
    about: { name: own.metadata.name, at: formatTime(next as Instant) },
    read: [readOf(own)],
    ...rest,
  }
}

/** Deletes a Job with background propagation to its Pods. */
const removal = (own: CronJob, { metadata: { namespace, name } }: Job): Write => ({
  method: "DELETE",
  path: objectPath(sources.jobs, namespace, name),
  body: { propagationPolicy: "Background" },
  sees: { source: "jobs", key: `${namespace}/${name}` },
  done: newEvent(own, "Normal", "SuccessfulDelete", `Deleted job ${name}`),
  refused: newEvent(own, "Warning", "FailedDelete", `Deleted job: ${serverMessagePlaceholder}`),
})

function statusWrite(own: CronJob, status: Status): Write {
  const { namespace, name } = own.metadata
  return {
    method: "PUT",
    path: objectPath(sources.cronJobs, namespace, name, "status"),
    body: { ...own, status },
    sees: { source: "cronJobs" },
  }
}

const newEvent = (own: CronJob, type: EventDraft["type"], reason: string, message: string): ControllerEvent => ({
  component: "cronjob-controller",
  draft: { involved: involving(kind, own.metadata), type, reason, message },
})
