import { equalJson, type Json, type JsonObject } from "../../base/json.ts"
import { seconds, type Micros } from "../../base/time.ts"
import { formatRfc1123, formatTime, type Instant } from "../../base/instant.ts"
import type { CronJob, Job } from "../../api/kinds/batch/job-types.ts"
import { controllerOf } from "../../api/meta.ts"
import { collectionPath, objectPath } from "../../api/path.ts"
import { involving, type EventDraft } from "../../client/event-correlation.ts"
import {
  closedKey,
  readOf,
  serverWords,
  settled,
  sources,
  type Controller,
  type Plan,
  type Told,
  type View,
  type Write,
} from "../runtime/contract.ts"
import { ownersOf } from "../ownership.ts"
import { jobFor, jobName, kind, outdated, review, type Done, type Review, type Status } from "./jobs.ts"
import { lastDue, nextLook } from "./times.ts"

/**
 * The CronJob controller: creates a Job at each scheduled time, subject to the concurrency policy, and deletes old
 * Jobs. Woken by changes to CronJobs and their Jobs, and 100 ms after each scheduled time.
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
    if (!own) return { ...settled, remember: { [madeKey(key)]: null, [orderKey(key)]: null, [closedKey(key)]: null } }
    const jobs = view
      .by<Job>("jobs", "owner", own.metadata.uid ?? "")
      .filter((job) => controllerOf(job)?.uid === own.metadata.uid)
    const made = view.memory<Job>(madeKey(key))
    const order = view.memory<Order>(orderKey(key))
    const seen = review(own, jobs, made && order ? { made, ...order } : {})
    const rests =
      own.metadata.deletionTimestamp !== undefined || own.spec?.suspend === true || view.memory(closedKey(key)) === true
    const plan = made || rests ? settled : start({ own, jobs, seen, key, view })
    return plan.type === "write" ? plan : keepBooks({ own, jobs, seen, key, view }, rests, plan)
  },
}

/**
 * A requested Job's scheduled time and the Jobs that it replaces. The created Job is stored under a second memory key.
 */
type Order = Pick<Done, "at" | "replaced">
const orderKey = (key: string): string => `${key}|order`
const madeKey = (key: string): string => `${key}|made`

interface Scene {
  readonly own: CronJob
  readonly jobs: readonly Job[]
  readonly seen: Review
  readonly key: string
  readonly view: View
}

/** Creates the Job that is due, or records why not. Upstream: syncCronJob. */
function start({ own, jobs, seen, key, view }: Scene): Plan {
  const { spec, status } = own
  const due = lastDue(own, view.instant, true)
  if (!due)
    return {
      ...settled,
      events: [
        told(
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
          told(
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
        told(own, "Warning", "MissSchedule", `Missed scheduled time to start a job: ${formatRfc1123(at)}`),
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
        told(
          own,
          "Normal",
          "JobAlreadyActive",
          "Not starting job because prior execution is running and concurrency policy is Forbid",
        ),
      ],
    }
  const order = {
    at: formatTime(at),
    replaced: spec?.concurrencyPolicy === "Replace" ? active.map(({ uid = "" }) => uid) : [],
  }
  const known = view.get<Job>("jobs", `${own.metadata.namespace}/${name}`)
  // If the Job with that name is ours, it was created before the status was updated. If it has another owner, it blocks
  // this run.
  if (known)
    return jobs.includes(known)
      ? { ...settled, remember: { [madeKey(key)]: known, [orderKey(key)]: order }, wake: [key] }
      : settled
  const replaced = jobs
    .filter(({ metadata }) => order.replaced.includes(metadata.uid ?? ""))
    .map((job) => removal(own, job))
  const post: Write = {
    method: "POST",
    path: collectionPath(sources.jobs, own.metadata.namespace),
    body: jobFor(own, at),
    sees: { source: "jobs" },
    keep: madeKey(key),
    done: told(own, "Normal", "SuccessfulCreate", "Created job {name}"),
    refused: told(own, "Warning", "FailedCreate", `Error creating job: ${serverWords}`),
  }
  const [writes = [], ...stages] = [replaced, [post]].filter((stage) => stage.length > 0)
  return {
    type: "write",
    writes,
    stages,
    events: late,
    remember: { [orderKey(key)]: order },
    because: {
      say: "cronjob/due",
      about: { name: own.metadata.name, job: name, replaced: replaced.length },
      read: [readOf(own)],
    },
  }
}

/** Deletes old Jobs, updates the status, and waits for the next scheduled time. */
function keepBooks({ own, jobs, seen, key, view }: Scene, rests: boolean, plan: Plan): Plan {
  const events = [
    ...(plan.events ?? []),
    ...seen.told.map(({ type, reason, message }) => told(own, type, reason, message)),
  ]
  const stale = outdated(own, jobs).map((job) => removal(own, job))
  const isNews = !equalJson(seen.status as unknown as Json, (own.status ?? {}) as unknown as Json)
  const [writes, ...stages] = [stale, isNews ? [statusWrite(own, seen.status)] : []].filter((stage) => stage.length > 0)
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
  // The created Job is now in the status, so the next run can start.
  const booked =
    view.memory(madeKey(key)) === undefined
      ? {}
      : { remember: { [madeKey(key)]: null, [orderKey(key)]: null }, wake: [key] }
  const rest = {
    events,
    ...booked,
    ...(plan.remember ? { remember: plan.remember } : {}),
    ...(plan.wake ? { wake: plan.wake } : {}),
  }
  const next = rests ? undefined : nextLook(own, view.instant)
  if (next === undefined) return { ...settled, ...rest }
  return {
    type: "wait",
    until: (view.now + Math.max(1, next - view.instant)) as Micros,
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
  done: told(own, "Normal", "SuccessfulDelete", `Deleted job ${name}`),
  refused: told(own, "Warning", "FailedDelete", `Deleted job: ${serverWords}`),
})

function statusWrite(own: CronJob, status: Status): Write {
  const { namespace, name } = own.metadata
  return {
    method: "PUT",
    path: objectPath(sources.cronJobs, namespace, name, "status"),
    body: { ...own, status } as unknown as JsonObject,
    sees: { source: "cronJobs" },
  }
}

const told = (own: CronJob, type: EventDraft["type"], reason: string, message: string): Told => ({
  component: "cronjob-controller",
  draft: { involved: involving(kind, own.metadata), type, reason, message },
})
