import type { JsonObject } from "../../../../core/base/json.ts"
import { conditionOf, listAt, nameOf, textAt } from "../../../../core/base/json-path.ts"
import type { Reason } from "../../../why/contract.ts"
import { unready, whyNotCreated } from "./controlled-pods.ts"
import { clockOf, controlledBy, isDeleting, keyOf, reason, type Diagnosis, type Subject } from "../../rule.ts"

const isSuspended = (object: JsonObject): boolean => (object["spec"] as JsonObject | undefined)?.["suspend"] === true
const has = (job: JsonObject, condition: string): boolean => textAt(conditionOf(job, condition), "status") === "True"

/** A Job that is suspended or has failed, or whose Pods do not run. */
export const jobNotComplete: Diagnosis = {
  kinds: ["Job"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    if (isDeleting(subject) || has(object, "Complete")) return []
    if (isSuspended(object)) return [reason("not/suspended", { name, kind: "Job" }, key)]
    const pods = controlledBy(ctx, "pods", subject).filter((pod) => textAt(pod, "status", "phase") !== "Succeeded")
    const reasons = pods.length === 0 ? whyNotCreated(subject, ctx) : unready(pods, ctx)
    const message = textAt(conditionOf(object, "Failed"), "message")
    return has(object, "Failed") ? [reason("not/job-failed", { name, message }, key, { reasons })] : reasons
  },
}

/** A CronJob that is suspended, whose runs overlap, or whose latest Job does not work. */
export const cronJobNotRunning: Diagnosis = {
  kinds: ["CronJob"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    if (isDeleting(subject)) return []
    const active = listAt(object, "status", "active")
    const latest = controlledBy(ctx, "jobs", subject)
      .toSorted((a, b) => (createdAt(a) < createdAt(b) ? -1 : 1))
      .at(-1)
    const reasons = latest ? ctx.blockersOf(keyOf(latest)) : []
    return [
      ...(isSuspended(object) ? [reason("not/suspended", { name, kind: "CronJob" }, key)] : []),
      ...(active.length > 1 ? [reason("not/jobs-overlap", { name, jobs: active.length }, key)] : []),
      ...(latest && reasons.length > 0
        ? [reason("not/latest-job", { name: nameOf(latest) }, keyOf(latest), { reasons })]
        : []),
    ]
  },
}

/** When a CronJob runs, and what holds its next run back. Only its author knows whether that is intended. */
export function cronJobNotes({ object, key, name }: Subject): readonly Reason[] {
  const [running] = listAt(object, "status", "active")
  const last = textAt(object, "status", "lastScheduleTime")
  const about = {
    name,
    schedule: textAt(object, "spec", "schedule"),
    time: clockOf(last),
    context: last ? "" : "never",
  }
  return [
    ...(running && textAt(object, "spec", "concurrencyPolicy") === "Forbid"
      ? [reason("note/runs-skipped", { name, job: textAt(running, "name") }, key)]
      : []),
    reason("note/schedule", about, key),
  ]
}

const createdAt = (object: JsonObject): string => textAt(object, "metadata", "creationTimestamp")
