// Helm's readiness checks. Upstream: kstatus, of kubernetes-sigs/cli-utils.
import { byText } from "../../core/api/go-json.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { instantNow, type Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { own, stringAt, valueAt } from "../../machine/command-kit/mutable.ts"
import { compiledIn } from "../kubectl/discovery.ts"
import type { Cluster } from "./cluster.ts"
import { liveObject, type Target } from "./objects.ts"

/** Why an object has not reached the goal yet. */
interface Pending {
  readonly status: "InProgress" | "Failed" | "Terminating" | "NotFound" | "Current"
  readonly message: string
}

type Check = (object: JsonObject) => Pending | undefined

const inProgress = (message: string): Pending => ({ status: "InProgress", message })
const count = (object: JsonObject, field: string): number => Number(valueAt(object, "status", field) ?? 0)
const replicas = (object: JsonObject): number => Number(valueAt(object, "spec", "replicas") ?? 1)

function condition(object: JsonObject, type: string): unknown {
  const conditions = valueAt(object, "status", "conditions")
  return Array.isArray(conditions) ? conditions.find((each) => stringAt(each, "type") === type) : undefined
}

const holds = (object: JsonObject, type: string): boolean => stringAt(condition(object, type), "status") === "True"

/** The first status count that is below `desired`. */
function shortOf(object: JsonObject, desired: number, fields: Readonly<Record<string, string>>): Pending | undefined {
  const short = Object.entries(fields).find(([, field]) => count(object, field) < desired)
  return short && inProgress(`${short[0]}: ${count(object, short[1])}/${desired}`)
}

function surplus(object: JsonObject): Pending | undefined {
  const extra = count(object, "replicas") - replicas(object)
  return extra > 0 ? inProgress(`Pending termination: ${extra}`) : undefined
}

const checks: Readonly<Record<string, Check>> = {
  Deployment(object) {
    const progress = stringAt(condition(object, "Progressing"), "reason")
    if (progress === "ProgressDeadlineExceeded") return { status: "Failed", message: "Progress deadline exceeded" }
    return (
      shortOf(object, replicas(object), { Replicas: "replicas", Updated: "updatedReplicas" }) ??
      surplus(object) ??
      shortOf(object, replicas(object), { Available: "availableReplicas", Ready: "readyReplicas" }) ??
      (progress === "NewReplicaSetAvailable" ? undefined : inProgress("ReplicaSet not Available"))
    )
  },
  StatefulSet(object) {
    if (stringAt(object, "spec", "updateStrategy", "type") === "OnDelete") return undefined
    const partition = Number(valueAt(object, "spec", "updateStrategy", "rollingUpdate", "partition") ?? 0)
    return (
      shortOf(object, replicas(object), { Replicas: "replicas", Ready: "readyReplicas" }) ??
      surplus(object) ??
      shortOf(object, replicas(object) - partition, { updated: "updatedReplicas" })
    )
  },
  DaemonSet: (object) =>
    shortOf(object, count(object, "desiredNumberScheduled"), {
      Current: "currentNumberScheduled",
      Updated: "updatedNumberScheduled",
      Available: "numberAvailable",
      Ready: "numberReady",
    }),
  ReplicaSet: (object) => shortOf(object, replicas(object), { Available: "availableReplicas", Ready: "readyReplicas" }),
  Pod(object) {
    const phase = stringAt(object, "status", "phase")
    if (phase === "Succeeded" || phase === "Failed" || holds(object, "Ready")) return undefined
    return inProgress(phase === "Running" ? "Pod is running but is not Ready" : "Pod is in the Pending phase")
  },
  PersistentVolumeClaim(object) {
    const phase = stringAt(object, "status", "phase")
    return phase === "Bound" ? undefined : inProgress(`PVC is not Bound. phase: ${phase}`)
  },
  CustomResourceDefinition: (object) => (holds(object, "Established") ? undefined : inProgress("Install in progress")),
}

/** Custom resources are ready unless they have a Ready condition that says otherwise. */
const readyCondition: Check = (object) =>
  condition(object, "Ready") && !holds(object, "Ready")
    ? inProgress(stringAt(condition(object, "Ready"), "message"))
    : undefined

const jobCompletion: Check = (object) => {
  const completions = Number(valueAt(object, "spec", "completions") ?? 1)
  if (holds(object, "Failed"))
    return { status: "Failed", message: `Job Failed. failed: ${count(object, "failed")}/${completions}` }
  return holds(object, "Complete") ? undefined : inProgress("Job in progress")
}

const podCompletion: Check = (object) => {
  const phase = stringAt(object, "status", "phase")
  if (phase === "Failed") return { status: "Failed", message: `pod ${stringAt(object, "metadata", "name")} failed` }
  return phase === "Succeeded" ? undefined : inProgress("Pod in progress")
}

/** Objects with these controllers report the generation that they have seen. */
const observedKinds = ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"]

export type Goal = "ready" | "ready with jobs" | "completed" | "deleted"

function pendingOf(object: JsonObject | undefined, kind: string, goal: Goal): Pending | undefined {
  if (!object) return goal === "deleted" ? undefined : { status: "NotFound", message: "Resource not found" }
  if (valueAt(object, "metadata", "deletionTimestamp"))
    return { status: "Terminating", message: "Resource scheduled for deletion" }
  if (goal === "deleted") return { status: "Current", message: "Resource is current" }
  if (kind === "Job") return goal === "ready" ? undefined : jobCompletion(object)
  if (goal === "completed") return kind === "Pod" ? podCompletion(object) : undefined
  const [generation, observed] = [
    Number(valueAt(object, "metadata", "generation")),
    count(object, "observedGeneration"),
  ]
  if (observedKinds.includes(kind) && observed !== generation)
    return inProgress(`${kind} generation is ${generation}, but latest observed generation is ${observed}`)
  return (own(checks, kind) ?? readyCondition)(object)
}

/** With `ttlSecondsAfterFinished: 0`, a Job is gone before a poll sees it finish. Its Events still tell how it ended. */
function* outcomeOfDeletedJob({ client }: Cluster, { namespace, name }: Target): Run<Pending | undefined> {
  const fieldSelector = `involvedObject.kind=Job,involvedObject.name=${name}`
  const { items } = yield* client.list(compiledIn("v1", "Event"), namespace, { fieldSelector })
  const events = items.toSorted((a, b) => byText(stringAt(a, "lastTimestamp"), stringAt(b, "lastTimestamp")))
  const last = events.at(-1)
  if (stringAt(last, "reason") === "Completed") return undefined
  return stringAt(last, "type") === "Warning"
    ? { status: "Failed", message: `Job Failed. ${stringAt(last, "message")}` }
    : { status: "NotFound", message: "Resource not found" }
}

/** Real Helm watches. A command here has only one stream, so this polls, and less often the longer it takes. */
const pollInterval = (waited: number): number => Math.max(seconds(1), Math.floor(waited / 30))

export function* waitFor(cluster: Cluster, targets: readonly Target[], goal: Goal, timeout: Micros): Run<void> {
  const start = yield* instantNow()
  for (let remaining = targets.filter(({ name }) => name !== ""); ;) {
    const pending: (Pending & { readonly target: Target })[] = []
    for (const target of remaining) {
      const live = yield* liveObject(cluster, target)
      const isDeletedJob = !live && target.type.kind === "Job" && goal !== "deleted"
      const reason = isDeletedJob
        ? yield* outcomeOfDeletedJob(cluster, target)
        : pendingOf(live, target.type.kind, goal)
      if (reason) pending.push({ ...reason, target })
    }
    if (pending.length === 0) return
    const waited = (yield* instantNow()) - start
    const hasFailed = pending.every(({ status }) => status === "Failed")
    if (hasFailed || waited >= timeout) {
      const lines = pending.map(
        ({ target: { type, namespace, name }, status, message }) =>
          `resource ${type.kind}/${namespace}/${name} ${goal === "deleted" ? "still exists" : "not ready"}. status: ${status}, message: ${message}`,
      )
      throw commandError([...lines, ...(hasFailed ? [] : ["context deadline exceeded"])].join("\n"))
    }
    remaining = pending.map(({ target }) => target)
    yield { type: "sleep", micros: Math.min(pollInterval(waited), timeout - waited) as Micros }
  }
}
