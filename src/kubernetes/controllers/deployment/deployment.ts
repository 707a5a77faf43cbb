import { equalJson, type JsonObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Deployment } from "../../../core/api/kinds/apps/deployment.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ReplicaSet } from "../../../core/api/kinds/apps/replica-set.ts"
import { controllerOf } from "../../../core/api/meta.ts"
import { collectionPath, objectPath } from "../../../core/api/path.ts"
import { involving } from "../../client/event-correlation.ts"
import { conditionIn } from "../conditions.ts"
import {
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
import { claim, ownersOf, adoptersOf as selectedBy } from "../ownership.ts"
import {
  condition,
  countsOf,
  hasDeadline,
  isComplete,
  nextCheck,
  pauseConditions,
  rolloutStatus,
  withCondition,
  type Condition,
  type Status,
} from "./progress.ts"
import {
  annotationsFor,
  freshSet,
  kind,
  newestRevision,
  newSetOf,
  outdated,
  revisionAnnotation,
  sizeAnnotations,
  wasScaled,
} from "./revisions.ts"
import { growNew, rescale, shrinkOld, sizeOf, desiredReplicasOf, type Resize } from "./sizes.ts"
import { checkDeploymentWrites } from "./invariants.ts"

/** A Deployment and its ReplicaSets. */
interface Rollout {
  readonly deployment: Deployment
  readonly newSet: ReplicaSet | undefined
  readonly old: readonly ReplicaSet[]
  readonly all: readonly ReplicaSet[]
  readonly view: View
}

/**
 * The Deployment controller: keeps one ReplicaSet per template, and scales the one with the current template (the new
 * ReplicaSet) up while scaling the others down. A Deployment is reconciled when it, its ReplicaSets or an orphaned
 * ReplicaSet that it selects changes. With the Recreate strategy, the deletion of one of its Pods also triggers a
 * reconcile.
 */
export const deployment: Controller = {
  name: "deployment",
  account: "deployment-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["deployments", "replicaSets", "pods"],
  wakes({ source, key, object, before }, view) {
    if (source === "deployments") return [key]
    if (source === "replicaSets")
      return [
        ...ownersOf("deployments", kind.kind, view, before, object),
        ...selectedBy("deployments", view, object, before),
      ]
    const owner = object ? undefined : before && controllerOf(before)
    const set = owner && view.get<ReplicaSet>("replicaSets", `${before?.metadata.namespace}/${owner.name}`)
    return ownersOf("deployments", kind.kind, view, set).filter(
      (ownerKey) => view.get<Deployment>("deployments", ownerKey)?.spec?.strategy?.type === "Recreate",
    )
  },
  checkWrites: checkDeploymentWrites,
  reconcile(key, view) {
    const found = view.get<Deployment>("deployments", key)
    if (!found) return settled
    const { mine, changes } = claim<ReplicaSet>(found, view, { source: "replicaSets", of: kind })
    if (changes.length > 0) return write(found, "deployment/claim", changes, { sets: changes.length })
    const newSet = newSetOf(found, mine)
    const rollout: Rollout = { deployment: found, newSet, old: mine.filter((set) => set !== newSet), all: mine, view }
    if (found.metadata.deletionTimestamp !== undefined)
      return finishSync(rollout, [], countsOf(found, mine, newSet, view.instant))
    return syncMetadata(rollout) ?? step(rollout)
  },
}

/**
 * The write that must precede any scaling, if one is needed. It records a pause or resume in the Progressing condition,
 * updates the new ReplicaSet's annotations and `minReadySeconds`, or records that ReplicaSet's revision and a missing
 * Progressing condition on the Deployment.
 */
function syncMetadata({ deployment: own, newSet, old, view }: Rollout): Plan | undefined {
  const paused = pauseConditions(own, view.instant)
  if (paused)
    return write(own, own.spec?.paused === true ? "deployment/paused" : "deployment/resumed", [
      statusWrite(own, { ...own.status, conditions: [...paused] }),
    ])
  if (!newSet) return undefined
  const annotations = annotationsFor(own, newestRevision(old) + 1n, newSet)
  const minReadySeconds = own.spec?.minReadySeconds ?? 0
  if (
    !equalJson(annotations, newSet.metadata.annotations ?? {}) ||
    (newSet.spec?.minReadySeconds ?? 0) !== minReadySeconds
  ) {
    const body = { ...newSet, metadata: { ...newSet.metadata, annotations }, spec: { ...newSet.spec, minReadySeconds } }
    return write(
      own,
      "deployment/revision",
      [{ method: "PUT", path: setPath(newSet), body, sees: { source: "replicaSets" } }],
      { set: newSet.metadata.name, revision: annotations[revisionAnnotation] ?? "" },
      [newSet],
    )
  }
  const revision = annotations[revisionAnnotation]
  const isRecorded = revision === undefined || own.metadata.annotations?.[revisionAnnotation] === revision
  const isFound = !hasDeadline(own) || conditionIn(own.status?.conditions, "Progressing") !== undefined
  if (isRecorded && isFound) return undefined
  const found = condition(
    "Progressing",
    "True",
    "FoundNewReplicaSet",
    `Found new replica set "${newSet.metadata.name}"`,
    view.instant,
  )
  return write(
    own,
    "deployment/revision",
    [
      statusWrite(
        own,
        isFound ? own.status : { ...own.status, conditions: [...withCondition(own.status?.conditions, found)] },
        revision,
      ),
    ],
    { set: newSet.metadata.name, revision: revision ?? "" },
    [newSet],
  )
}

/** The next step of the rollout. */
function step(rollout: Rollout): Plan {
  const { deployment: own, newSet, old, all, view } = rollout
  if (own.spec?.paused === true || wasScaled(own, all)) {
    const resizes = rescale(own, newSet, old)
    const history = own.spec?.paused === true ? outdated(own, old) : []
    // If no ReplicaSet needs scaling, update any stale size annotations.
    const stale =
      resizes.length > 0
        ? []
        : all.filter((set) => sizeOf(set) > 0 && !hasSizes(own, set)).map((set) => ({ set, to: sizeOf(set) }))
    return finishSync(rollout, [...resizes, ...stale], countsOf(own, all, newSet, view.instant), {
      say: own.spec?.paused === true ? "deployment/paused-scale" : "deployment/scaled",
      history,
    })
  }
  const status = (): Status => rolloutStatus(own, all, newSet, view.instant)
  if (own.spec?.strategy?.type === "Recreate") {
    const active = old.filter((set) => sizeOf(set) > 0)
    if (active.length > 0)
      return finishSync(
        rollout,
        active.map((set) => ({ set, to: 0 })),
        status(),
        { say: "deployment/old-first" },
      )
    if (oldPodsRun(rollout)) return finishSync(rollout, [], status())
    if (!newSet) return create(rollout)
    const size = desiredReplicasOf(own)
    if (sizeOf(newSet) !== size)
      return finishSync(rollout, [{ set: newSet, to: size }], status(), { say: "deployment/grow-new" })
  } else {
    if (!newSet) return create(rollout)
    const grown = growNew(own, all, newSet)
    const resizes = grown.length > 0 ? grown : shrinkOld(own, newSet, old)
    if (resizes.length > 0)
      return finishSync(rollout, resizes, status(), {
        say: grown.length > 0 ? "deployment/grow-new" : "deployment/shrink-old",
      })
  }
  return finishSync(rollout, [], status(), { history: isComplete(own, own.status ?? {}) ? outdated(own, old) : [] })
}

/** Whether any Pod of an old ReplicaSet is still running. Terminated Pods do not count, even if they still exist. */
function oldPodsRun({ old, view }: Rollout): boolean {
  const hasEnded = ({ status }: Pod): boolean => status?.phase === "Succeeded" || status?.phase === "Failed"
  return old.some((set) => {
    if ((set.status?.replicas ?? 0) > 0) return true
    const { uid = "" } = set.metadata
    return view.by<Pod>("pods", "owner", uid).some((pod) => controllerOf(pod)?.uid === uid && !hasEnded(pod))
  })
}

function create({ deployment: own, old, view }: Rollout): Plan {
  const { name, size, revision, body } = freshSet(own, old)
  const { namespace } = own.metadata
  // Another ReplicaSet has this name. Incrementing `collisionCount` changes the template hash, and so the name.
  if (view.get("replicaSets", `${namespace}/${name}`))
    return write(
      own,
      "deployment/collision",
      [statusWrite(own, { ...own.status, collisionCount: (own.status?.collisionCount ?? 0) + 1 })],
      { set: name },
    )
  const withProgressing = (next: Condition): Status | undefined =>
    hasDeadline(own) ? { ...own.status, conditions: [...withCondition(own.status?.conditions, next)] } : own.status
  const created = withProgressing(
    condition("Progressing", "True", "NewReplicaSetCreated", `Created new replica set "${name}"`, view.instant),
  )
  const failed = withProgressing(
    condition(
      "Progressing",
      "False",
      "ReplicaSetCreateError",
      `Failed to create new replica set "${name}": ${serverMessagePlaceholder}`,
      view.instant,
    ),
  )
  const post: Write = {
    method: "POST",
    path: collectionPath(sources.replicaSets, namespace),
    body,
    sees: { source: "replicaSets" },
    ...(size > 0
      ? { done: newEvent(own, "Normal", "ScalingReplicaSet", `Scaled up replica set ${name} from 0 to ${size}`) }
      : {}),
    refused: newEvent(
      own,
      "Warning",
      "ReplicaSetCreateError",
      `Failed to create new replica set "${name}": ${serverMessagePlaceholder}`,
    ),
  }
  return {
    ...write(own, "deployment/new-template", [post], { set: name, size, revision }, old),
    afterwards: statusWrite(own, created, revision),
    otherwise: statusWrite(own, failed),
  }
}

const hasSizes = (own: Deployment, { metadata }: ReplicaSet): boolean =>
  Object.entries(sizeAnnotations(own)).every(([key, value]) => metadata.annotations?.[key] === value)

/**
 * Ends a reconcile. It scales `resizes` and deletes the old ReplicaSets in `history`, and updates the status if that
 * changed. With nothing to write, it waits for the progress deadline, if any. `say` is the key of the message that
 * explains the scaling to the user.
 */
function finishSync(
  { deployment: own, all, view }: Rollout,
  resizes: readonly Resize[],
  status: Status,
  {
    say = "deployment/clean-up",
    history = [],
  }: { readonly say?: string; readonly history?: readonly ReplicaSet[] } = {},
): Plan {
  const hasChanged = !equalJson(own.status, status)
  const report = statusWrite(own, status)
  const writes = [
    ...resizes.map((resize) => resizeWrite(own, resize)),
    ...history.map((set): Write => ({
      method: "DELETE",
      path: setPath(set),
      sees: { source: "replicaSets", key: `${set.metadata.namespace}/${set.metadata.name}` },
    })),
  ]
  const about = {
    sets: resizes.map(({ set, to }) => `${set.metadata.name}: ${sizeOf(set)} → ${to}`).join(", "),
    removed: history.map(({ metadata }) => metadata.name).join(", "),
  }
  if (writes.length > 0)
    return {
      ...write(own, resizes.length > 0 ? say : "deployment/clean-up", writes, about, [
        ...resizes.map(({ set }) => set),
        ...history,
      ]),
      ...(hasChanged ? { afterwards: report } : {}),
    }
  if (hasChanged) return write(own, statusMessageKey(own, status), [report], aboutStatus(own, status), all)
  const next = nextCheck(own, status)
  return next === undefined
    ? settled
    : {
        type: "wait",
        until: (view.now + next - view.instant) as Micros,
        why: "deployment/progress-deadline",
        about: aboutStatus(own, status),
        read: [own, ...all].map(readOf),
      }
}

/**
 * The key of the message that explains a status update to the user: the rollout is complete, it exceeded its deadline,
 * or only the counts changed.
 */
function statusMessageKey(own: Deployment, status: Status): string {
  const [before, now] = [own.status, status].map((each) => conditionIn(each?.conditions, "Progressing")?.reason)
  if (now !== before && now === "ProgressDeadlineExceeded") return "deployment/late"
  return now !== before && now === "NewReplicaSetAvailable" ? "deployment/done" : "deployment/status"
}

function aboutStatus(own: Deployment, { replicas = 0, readyReplicas = 0, updatedReplicas = 0 }: Status): JsonObject {
  const since = conditionIn(own.status?.conditions, "Progressing")?.lastUpdateTime
  return {
    wanted: desiredReplicasOf(own),
    present: replicas,
    ready: readyReplicas,
    updated: updatedReplicas,
    seconds: own.spec?.progressDeadlineSeconds ?? 0,
    since: since ?? "",
  }
}

function resizeWrite(own: Deployment, { set, to }: Resize): Write {
  const from = sizeOf(set)
  const body = {
    ...set,
    metadata: { ...set.metadata, annotations: { ...set.metadata.annotations, ...sizeAnnotations(own) } },
    spec: { ...set.spec, replicas: to },
  }
  const done = newEvent(
    own,
    "Normal",
    "ScalingReplicaSet",
    `Scaled ${to > from ? "up" : "down"} replica set ${set.metadata.name} from ${from} to ${to}`,
  )
  return {
    method: "PUT",
    path: setPath(set),
    body,
    sees: { source: "replicaSets" },
    ...(to === from ? {} : { done }),
  }
}

const setPath = ({ metadata: { namespace, name } }: ReplicaSet): string =>
  objectPath(sources.replicaSets, namespace, name)

function statusWrite(own: Deployment, status: Status | undefined, revision?: string): Write {
  const { namespace, name, annotations } = own.metadata
  const metadata =
    revision === undefined
      ? own.metadata
      : { ...own.metadata, annotations: { ...annotations, [revisionAnnotation]: revision } }
  return {
    method: "PUT",
    path: objectPath(sources.deployments, namespace, name, "status"),
    body: { ...own, metadata, status: status ?? {} },
    sees: { source: "deployments" },
  }
}

const write = (
  own: Deployment,
  say: string,
  writes: readonly Write[],
  about: JsonObject = {},
  read: readonly ReplicaSet[] = [],
): Plan & { type: "write" } => ({
  type: "write",
  writes,
  because: { say, about: { name: own.metadata.name, ...about }, read: [own, ...read].map(readOf) },
})

function newEvent(own: Deployment, type: "Normal" | "Warning", reason: string, message: string): ControllerEvent {
  return {
    component: "deployment-controller",
    draft: { involved: involving(kind, own.metadata), type, reason, message },
  }
}
