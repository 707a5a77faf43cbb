import { equalJson, type Json, type JsonObject } from "../../base/json.ts"
import type { Micros } from "../../base/time.ts"
import type { ControllerRevision } from "../../api/kinds/apps/controller-revision.ts"
import type { Pod } from "../../api/kinds/core/pod/types.ts"
import type { StatefulSet } from "../../api/kinds/apps/stateful-set.ts"
import { keyOf } from "../../api/meta.ts"
import { collectionPath, objectPath } from "../../api/path.ts"
import type { Claim } from "../../api/rules/claims.ts"
import { involving } from "../../client/event-correlation.ts"
import {
  closedKey,
  named,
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
import { nextAvailability } from "../replicaset/pods.ts"
import { newest, removeRevision, renumber, revisionsOf, snapshot, templateIn } from "../revisions.ts"
import {
  claimNames,
  claimsFor,
  isLabelled,
  isMember,
  kind,
  nameLabelOf,
  ordinalOf,
  podFor,
  revisionOf,
} from "./members.ts"
import { isLeaving, isOthers, ownersFor } from "./retention.ts"
import { movesOf, revisionFor, statusOf, type Company, type Moves, type Status } from "./rollout.ts"
import { checkStatefulSetWrites } from "./invariants.ts"

/**
 * The StatefulSet controller: creates Pods in order, with stable ordinals, names and storage, and updates them from the
 * highest ordinal down. A Pod is recreated under the same name once it is fully deleted. Woken by changes to
 * StatefulSets, their Pods and revisions, and orphaned Pods that they select, and by claim deletions.
 */
export const statefulSet: Controller = {
  name: "statefulset",
  account: "statefulset-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["statefulSets", "pods", "controllerRevisions", "persistentVolumeClaims"],
  wakes(seen, view) {
    if (seen.source === "statefulSets") return [seen.key]
    if (seen.source === "persistentVolumeClaims") return wokenByClaim(seen, view)
    return [
      ...ownersOf("statefulSets", kind.kind, view, seen.before, seen.object),
      ...wantedBy("statefulSets", view, seen.object, seen.before),
    ]
  },
  checkWrites: checkStatefulSetWrites,
  reconcile(key, view) {
    const set = view.get<StatefulSet>("statefulSets", key)
    if (!set) return { ...settled, remember: { [closedKey(key)]: null } }
    const revisions = claim<ControllerRevision>(set, view, { source: "controllerRevisions", of: kind })
    const pods = claim<Pod>(set, view, { source: "pods", of: kind, ignore: (pod) => !isMember(set, pod) })
    const claimed = [...revisions.changes, ...pods.changes]
    if (claimed.length > 0) return write(set, "statefulset/claim", claimed, { objects: claimed.length })
    const [update] = revisionsOf(set, revisions.mine)
    if (!update) return remembered(set, revisions.mine, view)
    const number = newest(revisions.mine.filter((each) => each !== update)) + 1
    if (update.revision < number)
      return write(set, "statefulset/revision", [renumber(update, number)], { revision: number })
    const current = revisions.mine.find(({ metadata }) => metadata.name === set.status?.currentRevision) ?? update
    return step(
      { set, pods: pods.mine.filter((pod) => isMember(set, pod)), current, update, now: view.instant },
      revisions.mine,
      view,
    )
  },
}

function wokenByClaim({ object, before }: Seen, view: View): readonly string[] {
  if (object || !before) return []
  const { namespace = "", name } = before.metadata
  const ordinal = Number(/-(\d+)$/.exec(name)?.[1] ?? -1)
  return view
    .inNamespace<StatefulSet>("statefulSets", namespace)
    .filter((set) => claimNames(set, ordinal).includes(name))
    .map(keyOf)
}

/** Creates a ControllerRevision for the current template, before any Pod uses it. */
function remembered(set: StatefulSet, old: readonly ControllerRevision[], view: View): Plan {
  const post = snapshot(
    set,
    kind,
    "controller.kubernetes.io/hash",
    old,
    (name) => view.get("controllerRevisions", `${set.metadata.namespace}/${name}`) !== undefined,
  )
  if (post !== "collision") return write(set, "statefulset/new-template", [post])
  const status = {
    replicas: 0,
    availableReplicas: 0,
    ...set.status,
    collisionCount: (set.status?.collisionCount ?? 0) + 1,
  }
  return write(set, "statefulset/collision", [statusWrite(set, status)])
}

function step(company: Company, revisions: readonly ControllerRevision[], view: View): Plan {
  const { set, pods } = company
  const status = statusOf(company)
  if (set.metadata.deletionTimestamp !== undefined)
    return isNews(set, status)
      ? write(set, "statefulset/status", [statusWrite(set, status)], {
          ready: status.readyReplicas ?? 0,
          wanted: set.spec?.replicas ?? 1,
        })
      : settled
  const kept = [
    ...pods.filter((pod) => !isLabelled(pod)).map(relabel),
    ...pods.flatMap((pod) => retained(set, pod, view)),
  ]
  if (kept.length > 0) return write(set, "statefulset/identity", kept, { objects: kept.length })
  const moves = movesOf(company)
  const isClosed = view.memory(closedKey(keyOf(set))) === true
  const waits = moves.create.filter(
    (ordinal) =>
      isClosed ||
      claimsOf(set, ordinal, view).some(
        (each) =>
          each.metadata.deletionTimestamp !== undefined || isLeaving(each, set, `${set.metadata.name}-${ordinal}`),
      ),
  )
  const possible = { ...moves, create: moves.create.filter((ordinal) => !waits.includes(ordinal)) }
  if (possible.create.length + possible.remove.length > 0) return move(company, possible, view)
  if (isNews(set, status))
    return write(set, "statefulset/status", [statusWrite(set, status)], {
      ready: status.readyReplicas ?? 0,
      wanted: set.spec?.replicas ?? 1,
    })
  const stale = outdated(company, revisions)
  if (stale.length > 0) return write(set, "statefulset/history", stale)
  const next = nextAvailability(pods, set.spec?.minReadySeconds ?? 0, view.instant)
  return next === undefined
    ? settled
    : {
        type: "wait",
        until: (view.now + next - view.instant) as Micros,
        why: "statefulset/min-ready-seconds",
        about: { seconds: set.spec?.minReadySeconds ?? 0 },
        read: [readOf(set)],
      }
}

const isNews = ({ status }: StatefulSet, next: Status): boolean =>
  !equalJson((status ?? {}) as unknown as Json, next as unknown as Json)

const claimsOf = (set: StatefulSet, ordinal: number, view: View): readonly Claim[] =>
  claimNames(set, ordinal).flatMap(
    (name) => view.get<Claim>("persistentVolumeClaims", `${set.metadata.namespace}/${name}`) ?? [],
  )

function relabel(pod: Pod): Write {
  const { namespace, name } = pod.metadata
  return {
    method: "PATCH",
    path: objectPath(sources.pods, namespace, name),
    body: { metadata: { labels: nameLabelOf(pod) } },
    sees: { source: "pods" },
  }
}

/**
 * Updates the owners of a Pod's claims to match the retention policy. A claim with another controller gets a warning.
 */
function retained(set: StatefulSet, pod: Pod, view: View): readonly Write[] {
  return claimsOf(set, ordinalOf(pod), view).flatMap((each) => {
    const owners = ownersFor(each, set, pod)
    if (!owners) return []
    const { namespace, name } = each.metadata
    const warning = told(
      set,
      "Warning",
      "ConflictingController",
      `PersistentVolumeClaim ${name} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`,
    )
    return [
      {
        method: "PUT",
        path: objectPath(sources.persistentVolumeClaims, namespace, name),
        body: { ...each, metadata: { ...each.metadata, ownerReferences: [...owners] } } as unknown as Json,
        sees: { source: "persistentVolumeClaims" },
        ...(isOthers(each, set, pod) ? { done: warning } : {}),
      },
    ]
  })
}

/** Creates missing claims, then creates and deletes Pods, then updates the status. */
function move(company: Company, moves: Moves, view: View): Plan {
  const { set } = company
  const { create, remove, updated } = moves
  const claims = create.flatMap((ordinal) => missingClaims(set, ordinal, view))
  const made = create.map((ordinal) => creation(company, ordinal))
  const gone = remove.map((pod) => deletion(set, pod))
  const status = statusOf(company, updated)
  const last = isNews(set, status) ? [[statusWrite(set, status)]] : []
  const because = {
    say: updated > 0 ? "statefulset/roll-out" : "statefulset/pods",
    about: {
      name: set.metadata.name,
      made: create
        .slice(0, 5)
        .map((ordinal) => `${set.metadata.name}-${ordinal}`)
        .join(", "),
      removed: named(remove),
    },
    read: [set, ...company.pods].slice(0, readMax).map(readOf),
  }
  const [writes = [], ...stages] = [claims, [...made, ...gone], ...last].filter((stage) => stage.length > 0)
  return { type: "write", writes, stages, because, ...(last[0]?.[0] ? { otherwise: last[0][0] } : {}) }
}

function missingClaims(set: StatefulSet, ordinal: number, view: View): readonly Write[] {
  const known = new Set(claimsOf(set, ordinal, view).map(({ metadata }) => metadata.name))
  const pod = `${set.metadata.name}-${ordinal}`
  return claimsFor(set, ordinal)
    .filter(({ metadata }) => !known.has(metadata.name))
    .map((each): Write => {
      const words = `Create Claim ${each.metadata.name} Pod ${pod} in StatefulSet ${set.metadata.name}`
      return {
        method: "POST",
        path: collectionPath(sources.persistentVolumeClaims, set.metadata.namespace),
        body: each as unknown as JsonObject,
        sees: { source: "persistentVolumeClaims" },
        done: told(set, "Normal", "SuccessfulCreate", `${words} success`),
        refused: told(set, "Warning", "FailedCreate", `${words} failed error: ${serverWords}`),
      }
    })
}

function creation(company: Company, ordinal: number): Write {
  const { set } = company
  const revision = revisionFor(company, ordinal)
  return {
    method: "POST",
    path: collectionPath(sources.pods, set.metadata.namespace),
    body: podFor(set, ordinal, templateIn(revision), revision.metadata.name),
    sees: { source: "pods" },
    ...toldOf(set, "Create", `${set.metadata.name}-${ordinal}`),
  }
}

const deletion = (set: StatefulSet, { metadata: { namespace, name } }: Pod): Write => ({
  method: "DELETE",
  path: objectPath(sources.pods, namespace, name),
  sees: { source: "pods", key: `${namespace}/${name}` },
  ...toldOf(set, "Delete", name),
})

function toldOf(set: StatefulSet, verb: "Create" | "Delete", pod: string): Pick<Write, "done" | "refused"> {
  const words = `${verb} Pod ${pod} in StatefulSet ${set.metadata.name}`
  return {
    done: told(set, "Normal", `Successful${verb}`, `${words} successful`),
    refused: told(set, "Warning", `Failed${verb}`, `${words} failed error: ${serverWords}`),
  }
}

/** Deletes the oldest unused revisions beyond the limit. Upstream: truncateHistory. */
function outdated({ set, pods, current, update }: Company, revisions: readonly ControllerRevision[]): readonly Write[] {
  const alive = new Set([current.metadata.name, update.metadata.name, ...pods.map(revisionOf)])
  const idle = revisions.filter(({ metadata }) => !alive.has(metadata.name)).toSorted((a, b) => a.revision - b.revision)
  return idle.slice(0, Math.max(0, idle.length - (set.spec?.revisionHistoryLimit ?? 10))).map(removeRevision)
}

function statusWrite(set: StatefulSet, status: Status): Write {
  const { namespace, name } = set.metadata
  return {
    method: "PUT",
    path: objectPath(sources.statefulSets, namespace, name, "status"),
    body: { ...set, status } as unknown as Json,
    sees: { source: "statefulSets" },
  }
}

const write = (
  set: StatefulSet,
  say: string,
  writes: readonly Write[],
  about: JsonObject = {},
): Plan & { type: "write" } => ({
  type: "write",
  writes,
  because: { say, about: { name: set.metadata.name, ...about }, read: [readOf(set)] },
})

function told(set: StatefulSet, type: "Normal" | "Warning", reason: string, message: string): Told {
  return {
    component: "statefulset-controller",
    draft: { involved: involving(kind, set.metadata), type, reason, message },
  }
}
