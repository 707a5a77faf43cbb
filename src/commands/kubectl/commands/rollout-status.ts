import type { IStatefulSet } from "kubernetes-models/apps/v1"
import { goQuote } from "../../../core/api/go-text.ts"
import type { DaemonSet } from "../../../core/api/kinds/apps/daemon-set.ts"
import type { Deployment } from "../../../core/api/kinds/apps/deployment.ts"
import type { ApiObject, Served, WatchEvent } from "../../../core/api/meta.ts"
import { micros } from "../../../core/base/time.ts"
import { print, week, type Run } from "../../../machine/command-kit/effects.ts"
import { filenameFlags, selectorFlag, type Call, type Command } from "../command.ts"
import { eachSubjectOrNone, type Subject } from "../visitor.ts"
import { commandError, type Failure } from "../../../machine/command-kit/errors.ts"
import { revisionAnnotation } from "../revisions.ts"
import { watchUntil } from "../waiting.ts"

/** `kubectl rollout status`: prints a rollout's progress on each change until it is complete. */
export const rolloutStatus: Command = {
  name: "rollout status",
  flags: [
    ...filenameFlags,
    selectorFlag,
    { name: "revision", type: "whole" },
    { name: "timeout", type: "duration" },
    { name: "watch", short: "w", type: "bool" },
  ],
  *run(call) {
    if (call.args.length === 0 && !call.flags.given("filename")) throw commandError("required resource not specified")
    const revision = call.flags.int("revision", 0)
    if (revision < 0) throw commandError(`revision must be a positive integer: ${revision}`)
    yield* eachSubjectOrNone(call, call.args, (subject) => status(call, subject))
  },
}

/** A progress message and whether the rollout is complete, or an error. */
type Progress = { readonly text: string; readonly done: boolean } | { readonly error: string }

function* status(call: Call, subject: Subject): Run<Failure | undefined> {
  const { kind, object } = subject
  const view = viewers[kind.group === "apps" ? kind.kind : ""]
  if (!view)
    return {
      type: "text",
      message: `no status viewer has been implemented for ${kind.group ? `${kind.kind}.${kind.group}` : kind.kind}`,
    }
  const revision = call.flags.int("revision", 0)
  let failure: Failure | undefined
  const onEvent = function* ({ type, object: seen }: WatchEvent): Run<boolean> {
    if (type === "DELETED") failure = { type: "text", message: "object has been deleted" }
    if (type !== "ADDED" && type !== "MODIFIED") return type === "DELETED"
    const progress = view(seen, revision)
    if ("error" in progress) failure = { type: "text", message: progress.error }
    else yield* print(progress.text)
    return "error" in progress || progress.done || !call.flags.bool("watch", true)
  }
  if (yield* onEvent({ type: "ADDED", object })) return failure
  const timeout = call.flags.duration("timeout", micros(0))
  const ended = yield* watchUntil(
    call,
    subject,
    object.metadata.resourceVersion ?? "",
    timeout === 0 ? week : timeout,
    onEvent,
  )
  return ended ? failure : { type: "text", message: "timed out waiting for the condition" }
}

const viewers: Readonly<Record<string, (object: ApiObject, revision: number) => Progress>> = {
  Deployment: deploymentProgress,
  DaemonSet: daemonSetProgress,
  StatefulSet: statefulSetProgress,
}

const waiting = (text: string): Progress => ({ text: `${text}\n`, done: false })
const finished = (text: string): Progress => ({ text: `${text}\n`, done: true })

function deploymentProgress(object: ApiObject, revision: number): Progress {
  const {
    metadata,
    spec,
    status: { observedGeneration = 0, conditions = [], updatedReplicas = 0, replicas = 0, availableReplicas = 0 } = {},
  } = object as Deployment
  const running = Number(metadata.annotations?.[revisionAnnotation] ?? 0)
  if (revision > 0 && revision !== running)
    return { error: `desired revision (${revision}) is different from the running revision (${running})` }
  if ((metadata.generation ?? 0) > observedGeneration)
    return waiting("Waiting for deployment spec update to be observed...")
  const name = goQuote(metadata.name)
  if (conditions.some(({ type, reason }) => type === "Progressing" && reason === "ProgressDeadlineExceeded"))
    return { error: `deployment ${name} exceeded its progress deadline` }
  const desired = spec?.replicas
  if (desired !== undefined && updatedReplicas < desired)
    return waiting(
      `Waiting for deployment ${name} rollout to finish: ${updatedReplicas} out of ${desired} new replicas have been updated...`,
    )
  if (replicas > updatedReplicas)
    return waiting(
      `Waiting for deployment ${name} rollout to finish: ${replicas - updatedReplicas} old replicas are pending termination...`,
    )
  if (availableReplicas < updatedReplicas)
    return waiting(
      `Waiting for deployment ${name} rollout to finish: ${availableReplicas} of ${updatedReplicas} updated replicas are available...`,
    )
  return finished(`deployment ${name} successfully rolled out`)
}

function daemonSetProgress(object: ApiObject): Progress {
  const { metadata, spec, status } = object as DaemonSet
  if (spec?.updateStrategy?.type !== "RollingUpdate")
    return { error: "rollout status is only available for RollingUpdate strategy type" }
  if ((metadata.generation ?? 0) > (status?.observedGeneration ?? 0))
    return waiting("Waiting for daemon set spec update to be observed...")
  const [name, desired, updated, available] = [
    goQuote(metadata.name),
    status?.desiredNumberScheduled ?? 0,
    status?.updatedNumberScheduled ?? 0,
    status?.numberAvailable ?? 0,
  ]
  if (updated < desired)
    return waiting(
      `Waiting for daemon set ${name} rollout to finish: ${updated} out of ${desired} new pods have been updated...`,
    )
  if (available < desired)
    return waiting(
      `Waiting for daemon set ${name} rollout to finish: ${available} of ${desired} updated pods are available...`,
    )
  return finished(`daemon set ${name} successfully rolled out`)
}

function statefulSetProgress(object: ApiObject): Progress {
  const { metadata, spec, status } = object as Served<IStatefulSet>
  const { type, rollingUpdate } = spec?.updateStrategy ?? {}
  if (type !== "RollingUpdate") return { error: "rollout status is only available for RollingUpdate strategy type" }
  const observed = status?.observedGeneration ?? 0
  if (observed === 0 || (metadata.generation ?? 0) > observed)
    return waiting("Waiting for statefulset spec update to be observed...")
  const [desired, ready, updated, current] = [
    spec?.replicas ?? 0,
    status?.readyReplicas ?? 0,
    status?.updatedReplicas ?? 0,
    status?.currentReplicas ?? 0,
  ]
  if (ready < desired) return waiting(`Waiting for ${desired - ready} pods to be ready...`)
  if (rollingUpdate) {
    const partition = rollingUpdate.partition ?? desired
    if (updated < desired - partition)
      return waiting(
        `Waiting for partitioned roll out to finish: ${updated} out of ${desired - partition} new pods have been updated...`,
      )
    return finished(`partitioned roll out complete: ${updated} new pods have been updated...`)
  }
  if (status?.updateRevision !== status?.currentRevision)
    return waiting(
      `waiting for statefulset rolling update to complete ${updated} pods at revision ${status?.updateRevision ?? ""}...`,
    )
  return finished(`statefulset rolling update complete ${current} pods at revision ${status?.currentRevision ?? ""}...`)
}
