import { parseInstant } from "../../core/base/instant.ts"
import type { Job } from "../../core/api/kinds/batch/job-types.ts"
import { objectPath } from "../../core/api/path.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { readOf, settled, sources, type Controller } from "./runtime/contract.ts"
import { finishedConditionOf } from "./job/finished.ts"

/**
 * The TTL-after-finished controller: deletes a Job `ttlSecondsAfterFinished` after it finishes. It uses foreground
 * deletion, so the Pods go first. Upstream reads the Job again before deleting it, whereas this trusts the cache.
 */
export const ttlAfterFinished: Controller = {
  name: "ttl-after-finished",
  account: "ttl-after-finished-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["jobs"],
  wakes: ({ key, object }) => (object && expiresAt(object as Job) !== undefined ? [key] : []),
  reconcile(key, view) {
    const job = view.get<Job>("jobs", key)
    const at = job && expiresAt(job)
    if (!job || at === undefined) return settled
    const { namespace, name, uid = "" } = job.metadata
    const about = { name, seconds: job.spec?.ttlSecondsAfterFinished ?? 0 }
    const read = [readOf(job)]
    if (at > view.instant)
      return {
        type: "wait",
        until: (view.now + at - view.instant) as Micros,
        why: "ttl-after-finished/waits",
        about,
        read,
      }
    const body = { kind: "DeleteOptions", apiVersion: "v1", propagationPolicy: "Foreground", preconditions: { uid } }
    return {
      type: "write",
      writes: [{ method: "DELETE", path: objectPath(sources.jobs, namespace, name), body, sees: { source: "jobs" } }],
      because: { say: "ttl-after-finished/over", about, read },
    }
  },
}

/** When a finished Job expires; undefined if it is unfinished, has no TTL or is already being deleted. */
export function expiresAt(job: Job): number | undefined {
  const {
    metadata: { deletionTimestamp },
    spec,
  } = job
  const ended = parseInstant(finishedConditionOf(job)?.lastTransitionTime ?? "")
  return deletionTimestamp !== undefined || ended === undefined || spec?.ttlSecondsAfterFinished === undefined
    ? undefined
    : ended + seconds(spec.ttlSecondsAfterFinished)
}
