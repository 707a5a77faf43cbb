import type { ApiObject } from "../../../core/api/meta.ts"
import { prefixEnd, Table } from "../../../core/base/table.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Change } from "../../etcd/key-value.ts"
import type { ApiServerConfig } from "../config.ts"
import { atRevision, objectOf } from "../stored.ts"

/** One change of a resource as watchers see it, before selectors. Objects are in their stored form. */
export interface CacheEvent {
  readonly type: "ADDED" | "MODIFIED" | "DELETED"
  readonly at: Micros
  readonly revision: number
  readonly key: string
  /** The object after the change. For a deletion, its last version with the deletion's revision. */
  readonly object: ApiObject
  readonly previous: ApiObject | undefined
}

/** The watch cache of one resource: its objects, and recent changes for watches that resume. */
export interface ResourceCache {
  readonly objects: Table<string, ApiObject>
  readonly history: Table<number, readonly CacheEvent[]>
  /** The oldest revision from which a watch can resume: every later change is in `history`. */
  floor: number
}

export const emptyCache = (floor: number): ResourceCache => ({ objects: new Table(), history: new Table(), floor })

/** Applies one etcd change and returns its cache event, or undefined if a deleted object was not cached. */
export function applyChange(cache: ResourceCache, change: Change, at: Micros): CacheEvent | undefined {
  const { key, modRevision: revision } = change.kv
  const previous = cache.objects.get(key)
  const event = change.type === "put" ? put(cache, change, previous, at) : remove(cache, key, revision, previous, at)
  if (!event) return undefined
  const others = cache.history.get(revision)
  cache.history.set(revision, others ? [...others, event] : [event])
  return event
}

function put(cache: ResourceCache, { kv }: Change, previous: ApiObject | undefined, at: Micros): CacheEvent {
  const object = objectOf(kv)
  cache.objects.set(kv.key, object)
  return { type: previous ? "MODIFIED" : "ADDED", at, revision: kv.modRevision, key: kv.key, object, previous }
}

function remove(
  cache: ResourceCache,
  key: string,
  revision: number,
  previous: ApiObject | undefined,
  at: Micros,
): CacheEvent | undefined {
  if (!previous) return undefined
  cache.objects.delete(key)
  return { type: "DELETED", at, revision, key, object: atRevision(previous, String(revision)), previous }
}

/**
 * Drops up to two of the oldest revisions if the history exceeds its age or size limit, but keeps at least
 * `config.historyMin`. As upstream, `cache.floor` rises to the last dropped revision.
 */
export function trimHistory(cache: ResourceCache, now: Micros, config: ApiServerConfig): void {
  const { history } = cache
  // This runs once per added change. Dropping up to two revisions lets the history shrink when writes slow down.
  for (let dropped = 0; dropped < 2 && history.size > config.historyMin; dropped++) {
    const [revision, events] = history.first() as [number, readonly CacheEvent[]]
    if (history.size <= config.historyMax && now - (events[0]?.at ?? 0) < config.historyMicros) return
    history.delete(revision)
    cache.floor = revision
  }
}

/** The objects under a prefix, in key order. */
export const objectsFrom = (cache: ResourceCache | undefined, from: string): readonly ApiObject[] =>
  cache?.objects.values(from, prefixEnd(from)) ?? []

/** The changes after a revision, or undefined if some have been dropped. */
export function changesAfter(cache: ResourceCache, revision: number): readonly CacheEvent[] | undefined {
  return revision < cache.floor ? undefined : cache.history.values(revision + 1).flat()
}
