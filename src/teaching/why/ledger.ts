import { trackingAnnotation } from "../../core/api/argocd.ts"
import { goJson } from "../../core/api/go-json.ts"
import { applyMerge } from "../../core/api/patch/json-merge.ts"
import { hashString } from "../../core/base/hash.ts"
import { equalJson, type JsonObject } from "../../core/base/json.ts"
import { listAt, nameOf, numberAt, textAt, valueAt } from "../../core/base/json-path.ts"
import type { Micros } from "../../core/base/time.ts"
import type { ObjectChange } from "../../world/cluster/observe.ts"
import { nothing, type EventId } from "../../core/sim/types.ts"
import { linesOfChange } from "./lines/changes.ts"
import { keyOfObject, ownerOf } from "./names.ts"
import type { Message } from "./message.ts"

/** One revision of an API object, with the request that caused it and its lines in the event log. */
export interface Change {
  readonly revision: number
  /** The key by which the UI identifies the object, such as "services/default/web". */
  readonly key: string
  readonly kind: string
  readonly name: string
  /** The key of the object that controls it, or "". */
  readonly owner: string
  /**
   * What happened to the object. `made`: it was created. `asked`: its spec changed. `placed`: it was assigned to a
   * node. `going`: it was marked for deletion and still exists. `gone`: it was removed. `changed`: any other update.
   */
  readonly what: "made" | "changed" | "asked" | "placed" | "going" | "gone"
  readonly at: Micros
  /** The event that delivered the request to the API server; `nothing` if the request got no response. */
  readonly event: EventId
  /** The requesting user, such as "system:node:node-2", or "" if unknown. */
  readonly user: string
  readonly answeredAt?: Micros | undefined
  readonly lines: readonly Message[]
  /** The conditions that it changed. */
  readonly conditions: readonly Condition[]
  /** For a ControllerRevision, or a workload that Argo CD tracks: a hash of the Pod template, if this change set it. */
  readonly template?: number
  /** For a new Pod: the key of the ReplicaSet or ControllerRevision that has its template. */
  readonly templateSource?: string
}

export interface Condition {
  readonly type: string
  readonly status: string
  readonly reason: string
  readonly message: string
}

/** The origin of a revision, from the API server's audit log. */
export interface Written {
  readonly event: EventId
  readonly user: string
  readonly answeredAt: Micros
}

/** A time at which etcd was restored, and its revision after that. */
interface Restore {
  readonly at: Micros
  readonly revision: number
}

const changesMax = 50_000

/**
 * A bounded history of the most recent changes to API objects and the events that caused them, indexed by revision,
 * object and event. Lease renewals are not kept, because they would fill the history.
 */
export class Ledger {
  readonly #changes = new Map<number, Change>()
  readonly #ofKey = new Map<string, number[]>()
  readonly #ofEvent = new Map<EventId, number[]>()
  /** Audit entries that arrived before etcd reported their revision. */
  readonly #written = new Map<number, Written>()
  /** Audit entries for revisions that etcd made before this ledger began. */
  readonly #writtenEarlier = new Map<number, Written>()
  readonly #restores: Restore[] = []
  #evictedUntil = 0 as Micros

  get restores(): readonly Restore[] {
    return this.#restores
  }

  /** No change after this time has been evicted. */
  get evictedUntil(): Micros {
    return this.#evictedUntil
  }

  /** How much of the ledger's capacity is used, from 0 to 1. */
  get fullness(): number {
    return Math.max(this.#changes.size, this.#written.size) / changesMax
  }

  /** Records a change that etcd made at `at`. */
  note(change: ObjectChange, at: Micros): void {
    // If one revision has several changes, as when the default RBAC roles are written together, only the first is kept.
    if (this.#changes.has(change.revision)) return
    const object = (change.object ?? change.before) as JsonObject
    const lines = linesOfChange(change)
    if (textAt(object, "kind") === "Lease" && lines.length === 0 && change.before && change.object) return
    const { event = nothing, user = "", answeredAt } = this.#written.get(change.revision) ?? {}
    this.#written.delete(change.revision)
    this.#store({
      revision: change.revision,
      key: keyOfObject(object),
      kind: textAt(object, "kind"),
      name: nameOf(object),
      owner: ownerOf(object),
      what: whatOf(change),
      at,
      event,
      user,
      answeredAt,
      lines,
      conditions: conditionsOf(change),
      ...newTemplateOf(change),
      ...templateSourceOf(change),
    })
  }

  /** Records the request that wrote a revision, once it has been answered. */
  wrote(revision: number, written: Written): void {
    const change = this.#changes.get(revision)
    if (!change) this.#written.set(revision, written)
    else this.#store({ ...change, ...written })
    if (this.#written.size > changesMax)
      for (const oldest of this.#written.keys()) return void this.#written.delete(oldest)
  }

  /** Like {@link wrote}, for a revision whose change is in the ledger of an earlier period. */
  wroteEarlier(revision: number, written: Written): void {
    this.#writtenEarlier.set(revision, written)
    push(this.#ofEvent, written.event, revision)
  }

  /**
   * Drops the changes after `revision`. Call it when etcd was restored to that revision, because etcd will then reuse
   * the later revision numbers.
   */
  forgetAfter(revision: number, at: Micros): void {
    this.#restores.push({ at, revision })
    for (const change of [...this.#changes.values()].reverse()) if (change.revision > revision) this.#remove(change)
    this.#written.clear()
  }

  byRevision(revision: number): Change | undefined {
    return this.#changes.get(revision)
  }

  /** The request that wrote a revision, if this ledger has seen its answer. */
  requestOf(revision: number): Written | undefined {
    const change = this.#changes.get(revision)
    if (!change) return this.#writtenEarlier.get(revision)
    const { event, user, answeredAt } = change
    return answeredAt === undefined ? undefined : { event, user, answeredAt }
  }

  revisionsOf(event: EventId): readonly number[] {
    return this.#ofEvent.get(event) ?? []
  }

  /** The changes written by the request that this event delivered, oldest first. */
  byEvent(event: EventId): readonly Change[] {
    return this.revisionsOf(event).flatMap((revision) => this.#changes.get(revision) ?? [])
  }

  /**
   * The retained changes of an object, oldest first. Empty for a Kubernetes Event, because Events are not indexed by
   * key.
   */
  byKey(key: string): readonly Change[] {
    return (this.#ofKey.get(key) ?? []).flatMap((revision) => this.#changes.get(revision) ?? [])
  }

  #store(change: Change): void {
    const known = this.#changes.has(change.revision)
    this.#changes.set(change.revision, change)
    if (!known && change.kind !== "Event") push(this.#ofKey, change.key, change.revision)
    if (change.event !== nothing) push(this.#ofEvent, change.event, change.revision)
    if (this.#changes.size <= changesMax) return
    for (const oldest of this.#changes.values()) {
      this.#evictedUntil = oldest.at
      return this.#remove(oldest)
    }
  }

  #remove({ revision, key, event }: Change): void {
    this.#changes.delete(revision)
    drop(this.#ofKey, key, revision)
    drop(this.#ofEvent, event, revision)
  }
}

function push<K>(lists: Map<K, number[]>, key: K, revision: number): void {
  const list = lists.get(key)
  if (list) list.push(revision)
  else lists.set(key, [revision])
}

function drop<K>(lists: Map<K, number[]>, key: K, revision: number): void {
  const rest = lists.get(key)?.filter((each) => each !== revision) ?? []
  if (rest.length > 0) lists.set(key, rest)
  else lists.delete(key)
}

function whatOf({ object, before }: ObjectChange): Change["what"] {
  if (!object) return "gone"
  if (!before) return "made"
  const became = (...path: readonly string[]): boolean =>
    textAt(object, ...path) !== "" && textAt(before, ...path) === ""
  if (became("metadata", "deletionTimestamp")) return "going"
  if (became("spec", "nodeName")) return "placed"
  return numberAt(object, "metadata", "generation") > numberAt(before, "metadata", "generation") ? "asked" : "changed"
}

function conditionsOf({ object, before }: ObjectChange): readonly Condition[] {
  const was = listAt(before, "status", "conditions")
  return listAt(object, "status", "conditions").flatMap((condition) => {
    const old = was.find(({ type }) => type === condition["type"])
    return old && ["status", "reason", "message"].every((field) => old[field] === condition[field])
      ? []
      : [
          {
            type: textAt(condition, "type"),
            status: textAt(condition, "status"),
            reason: textAt(condition, "reason"),
            message: textAt(condition, "message"),
          },
        ]
  })
}

function newTemplateOf({ object, before }: ObjectChange): Pick<Change, "template"> {
  const isRevision = textAt(object, "kind") === "ControllerRevision"
  if (!isRevision && textAt(object, "metadata", "annotations", trackingAnnotation) === "") return {}
  const path = isRevision ? ["data", "spec", "template"] : ["spec", "template"]
  const [template, earlier] = [object, before].map((each) => valueAt(each, path))
  if (!template || equalJson(template, earlier)) return {}
  const asInWorkload = applyMerge(template, { $patch: null, metadata: { labels: { "pod-template-hash": null } } })
  return { template: hashString(goJson(asInWorkload)) }
}

function templateSourceOf({ object, before }: ObjectChange): Pick<Change, "templateSource"> {
  if (!object || before || textAt(object, "kind") !== "Pod") return {}
  const owner = ownerOf(object)
  const [resource, namespace, name] = owner.split("/")
  if (resource === "replicasets") return { templateSource: owner }
  const label = textAt(object, "metadata", "labels", "controller-revision-hash")
  // A StatefulSet labels its Pods with the revision's whole name, and a DaemonSet only with the hash.
  const revision = resource === "daemonsets" ? `${name}-${label}` : label
  return label === "" ? {} : { templateSource: `controllerrevisions/${namespace}/${revision}` }
}
