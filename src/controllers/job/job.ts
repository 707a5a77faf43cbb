import { equalJson, type Json, type JsonObject } from "../../base/json.ts"
import { seconds, type Micros } from "../../base/time.ts"
import { formatTime, type Instant } from "../../base/instant.ts"
import type { Job } from "../../api/kinds/batch/job-types.ts"
import type { Pod } from "../../api/kinds/core/pod/types.ts"
import { controllerOf, keyOf } from "../../api/meta.ts"
import { collectionPath, objectPath } from "../../api/path.ts"
import { involving, type EventDraft } from "../../client/event-correlation.ts"
import {
  closedKey,
  readMax,
  readOf,
  serverWords,
  settled,
  sources,
  type Controller,
  type Plan,
  type Seen,
  type Told,
  type View,
  type Write,
} from "../runtime/contract.ts"
import { claim, ownersOf, wantedBy } from "../ownership.ts"
import type { Failures } from "./backoff.ts"
import { endOf } from "./ends.ts"
import { isTracked, kind, podFor, trackingFinalizer } from "./pods.ts"
import {
  conditionOf,
  deadlineOf,
  outcomeOf,
  sceneOf,
  successesOf,
  type Condition,
  type Moves,
  type Scene,
} from "./sync.ts"
import { ended, track, withCondition, type Status } from "./tracking.ts"
import { checkJobWrites } from "./invariants.ts"

/** A Job's failure record, and the uids of the Pods that it already includes. */
interface Memory extends Failures {
  readonly of: readonly string[]
}

/** The key prefix for Pods whose Job is gone. */
const orphan = "orphan/"

/**
 * The Job controller: runs Pods until enough have succeeded or too many have failed. A finalizer keeps each finished
 * Pod until its uid is in the status, so that it is counted exactly once. Woken immediately by Job spec changes and by
 * orphaned Pods, whose finalizer it removes. Changes to Pods and Job statuses are batched for one second.
 */
export const job: Controller = {
  name: "job",
  account: "job-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["jobs", "pods"],
  wakes({ source, key, object, before }, view) {
    if (source === "pods") return object && isOrphan(object as Pod, view) ? [orphan + key] : []
    if (!object)
      return [key, ...view.by<Pod>("pods", "owner", before?.metadata.uid ?? "").map((pod) => orphan + keyOf(pod))]
    return before?.metadata.generation === object.metadata.generation ? [] : [key]
  },
  gathers: {
    micros: seconds(1),
    wakes: ({ source, key, object, before }: Seen, view: View) =>
      source === "jobs"
        ? object
          ? [key]
          : []
        : [...ownersOf("jobs", kind.kind, view, before, object), ...wantedBy("jobs", view, object, before)],
  },
  checkWrites: checkJobWrites,
  reconcile(key, view) {
    if (key.startsWith(orphan)) return letGo(key.slice(orphan.length), view)
    const own = view.get<Job>("jobs", key)
    if (!own || endOf(own)) return { ...settled, remember: { [key]: null, [closedKey(key)]: null } }
    if (own.spec?.managedBy !== undefined && own.spec.managedBy !== "kubernetes.io/job-controller") return settled
    const { mine, changes } = claim<Pod>(own, view, { source: "pods", of: kind })
    if (changes.length > 0)
      return {
        type: "write",
        writes: changes,
        because: { say: "job/claim", about: { name: own.metadata.name, pods: changes.length }, read: [readOf(own)] },
        wake: [key],
      }
    const known = view.memory<Memory>(key) ?? { count: 0, of: [] }
    const scene = sceneOf(own, mine, known, view.instant, known.of)
    return step(scene, view)
  },
}

function isOrphan(pod: Pod, view: View): boolean {
  const owner = controllerOf(pod)
  return (
    isTracked(pod) &&
    (!owner ||
      (owner.kind === kind.kind &&
        view.get<Job>("jobs", `${pod.metadata.namespace}/${owner.name}`)?.metadata.uid !== owner.uid))
  )
}

function letGo(key: string, view: View): Plan {
  const pod = view.get<Pod>("pods", key)
  return pod && isOrphan(pod, view)
    ? {
        type: "write",
        writes: [release(pod)],
        because: { say: "job/orphan", about: { name: pod.metadata.name }, read: [readOf(pod)] },
      }
    : settled
}

const release = ({ metadata: { namespace, name } }: Pod): Write => ({
  method: "PATCH",
  path: objectPath(sources.pods, namespace, name),
  body: { metadata: { "$deleteFromPrimitiveList/finalizers": [trackingFinalizer] } },
  sees: { source: "pods", key: `${namespace}/${name}` },
})

/**
 * One sync of a Job: creates and deletes Pods, records the finished ones, removes their finalizers, and counts them.
 */
function step(scene: Scene, view: View): Plan {
  const { job: own, active, now, pods, failures } = scene
  const { target, moves: wanted } = outcomeOf(scene)
  // A terminating namespace refuses new Pods. Trying again would keep the finished ones from being released.
  const moves = view.memory(closedKey(keyOf(own))) === true ? { ...wanted, create: [] } : wanted
  const suspension = target || own.metadata.deletionTimestamp !== undefined ? undefined : suspensionOf(scene)
  const { noted, release: free, counted } = track(scene, moves, target)
  const first = suspension ? withSuspension(noted, suspension, now) : noted
  const after = suspension ? withSuspension(counted, suspension, now) : counted
  const last = ended(after, target, now)
  const finish = last
    ? [{ ...statusWrite(own, last), done: endWords(own, last, target as Condition) }]
    : equal(after, first)
      ? []
      : [statusWrite(own, after)]
  const isNews = !equal(first, own.status ?? {})
  const stages = [isNews ? [statusWrite(own, first)] : [], free.map(release), finish].filter(
    (stage) => stage.length > 0,
  )
  const gone = target ? active : moves.remove
  const remember = {
    [keyOf(own)]: {
      ...failures,
      of: pods
        .filter(isTracked)
        .filter((pod) => pod.status?.phase !== "Running" && pod.status?.phase !== "Pending")
        .map(({ metadata }) => metadata.uid ?? ""),
    } satisfies Memory,
  }
  const events = suspension
    ? [told(own, "Normal", suspension.status === "True" ? "Suspended" : "Resumed", suspension.message ?? "")]
    : []
  const because = {
    say: "job/look",
    about: {
      name: own.metadata.name,
      succeeded: successesOf(scene),
      active: active.length,
      made: moves.create.length,
      removed: gone.length,
    },
    read: [own, ...pods.slice(0, readMax)].map(readOf),
  }
  const [writes = [], ...others] = [...actions(scene, moves, gone, target === undefined), ...stages]
  if (writes.length > 0)
    return {
      type: "write",
      writes,
      ...(moves.create.length > 0 ? { slowStart: true } : {}),
      stages: others,
      because,
      remember,
      events,
    }
  // A finishing Job only waits for its last Pods to terminate, which wakes it.
  return { ...(target ? settled : nextLook(scene, moves, view)), remember }
}

/**
 * The batches of Pod writes: creations, or deletions. Pods that should not be counted have their finalizer removed
 * first.
 */
function actions(
  { job: own, kept }: Scene,
  { create }: Moves,
  gone: readonly Pod[],
  free: boolean,
): readonly (readonly Write[])[] {
  const { namespace } = own.metadata
  const made = create.map((index): Write => ({
    method: "POST",
    path: collectionPath(sources.pods, namespace),
    body: podFor(own, index, index === undefined ? undefined : kept.get(index)),
    sees: { source: "pods" },
    done: told(own, "Normal", "SuccessfulCreate", "Created pod: {name}"),
    refused: told(own, "Warning", "FailedCreate", `Error creating: ${serverWords}`),
  }))
  const deletions = gone.map(({ metadata: { name } }): Write => ({
    method: "DELETE",
    path: objectPath(sources.pods, namespace, name),
    sees: { source: "pods" },
    done: told(own, "Normal", "SuccessfulDelete", `Deleted pod: ${name}`),
    refused: told(own, "Warning", "FailedDelete", `Error deleting: ${serverWords}`),
  }))
  return [made, free ? gone.filter(isTracked).map(release) : [], deletions].filter((stage) => stage.length > 0)
}

/** The new Suspended condition, if the Job was just suspended or resumed. */
function suspensionOf({ job: { spec, status }, now }: Scene): Condition | undefined {
  const known = status?.conditions?.find(({ type }) => type === "Suspended")?.status
  if (spec?.suspend)
    return known === "True" ? undefined : conditionOf("Suspended", "JobSuspended", "Job suspended", now)
  return known === "True"
    ? { ...conditionOf("Suspended", "JobResumed", "Job resumed", now), status: "False" }
    : undefined
}

/** Suspending a Job clears its start time, and resuming sets a new one. */
function withSuspension(before: Status, suspension: Condition, now: Instant): Status {
  const { startTime: _, ...status } = before
  const conditions = withCondition(status, suspension)
  return { ...status, conditions, ...(suspension.status === "False" ? { startTime: formatTime(now) } : {}) }
}

/** Waits until the failure back-off ends or the Job's deadline expires. */
function nextLook({ job: own, now }: Scene, { wait }: Moves, view: View): Plan {
  const deadline = deadlineOf(own) - now
  const rest = Math.min(wait > 0 ? wait : Infinity, deadline)
  if (!Number.isFinite(rest)) return settled
  return {
    type: "wait",
    until: (view.now + Math.max(1, rest)) as Micros,
    why: rest === deadline ? "job/deadline" : "job/back-off",
    about: { name: own.metadata.name, seconds: Math.round(rest / 1_000_000) },
    read: [readOf(own)],
  }
}

const equal = (a: Status, b: Status): boolean => equalJson(a as unknown as Json, b as unknown as Json)

/** Omits the resourceVersion, because later writes of the same sync cannot know the result of earlier ones. */
function statusWrite(own: Job, status: Status): Write {
  const { namespace, name } = own.metadata
  const { resourceVersion: _, ...metadata } = own.metadata
  return {
    method: "PUT",
    path: objectPath(sources.jobs, namespace, name, "status"),
    body: { ...own, metadata, status } as unknown as JsonObject,
    sees: { source: "jobs" },
  }
}

function endWords(own: Job, { conditions = [] }: Status, { reason = "", message = "" }: Condition): Told {
  return conditions.some(({ type }) => type === "Complete")
    ? told(own, "Normal", "Completed", "Job completed")
    : told(own, "Warning", reason, message)
}

const told = (own: Job, type: EventDraft["type"], reason: string, message: string): Told => ({
  component: "job-controller",
  draft: { involved: involving(kind, own.metadata), type, reason, message },
})
