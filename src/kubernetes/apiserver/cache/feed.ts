import { end, type Delivery, type Reply } from "../../../machine/net/rpc.ts"
import { isTrue, type Definition } from "../../../core/api/custom-resources/definition.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { resourcesNeededBy } from "../../../core/api/rules/garbage-collection.ts"
import { equalJson, type Json } from "../../../core/base/json.ts"
import { plus } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { etcdResponseOf, sendEtcdRequest, isError, messagesOf, watch } from "../../etcd/client.ts"
import { compactedError } from "../../etcd/errors.ts"
import { everyKeyAfter, type KeyValue, type Revision } from "../../etcd/key-value.ts"
import type { WatchMessage } from "../../etcd/protocol.ts"
import { indexPod, podsPrefix } from "../access/node-graph.ts"
import { accessPrefixes, takeSnapshot } from "../access/snapshot.ts"
import { etcdRetryDelay } from "../config.ts"
import { serviceCidrsPrefix } from "../upkeep/service-cidrs.ts"
import { customPrefix, definitionsPrefix, prefixOfKey, withDefined, type Resources } from "../resources.ts"
import type { ApiServerState } from "../state.ts"
import { objectOf } from "../stored.ts"
import { sendNeededResources } from "./bookmarks.ts"
import { applyChange, emptyCache, objectsFrom, trimHistory, type CacheEvent, type ResourceCache } from "./cache.ts"
import { collect, deliver, type Outbox } from "./dispatch.ts"
import { removeWatcher } from "./watchers.ts"
import { endAuditedStream } from "../audit-log/events.ts"
import { noteIfUnreadable } from "../encryption/storage.ts"
import { bytesOfVersion } from "../../etcd/size.ts"
import { cachedBytes } from "../load/costs.ts"
import { payForChange } from "../load/usage.ts"

// The feed is a single etcd watch over all keys, which keeps the API server's watch caches up to date. A real server
// instead lists and watches each resource separately, and requests a progress notification when it needs the current
// revision. The single stream delivers the same changes in the same order, and each message advances the revision of
// all caches.

const allKeys = Object.freeze({ key: "\0", rangeEnd: everyKeyAfter })

export interface FeedTag {
  readonly type: "feed"
  readonly turn: number
}
const tagOf = ({ feed }: ApiServerState): FeedTag => Object.freeze({ type: "feed", turn: feed.turn })

const feedTimer = "feed"

/** Lists all keys in etcd if the caches are not filled, and otherwise starts the watch. */
export function feedNext(state: ApiServerState, context: Context): void {
  const { feed, net, etcd } = state
  feed.turn++
  if (!feed.filled) {
    feed.phase = "reading"
    sendEtcdRequest(context, net, etcd, { type: "range", ...allKeys }, tagOf(state))
    return
  }
  feed.phase = "watching"
  const startRevision = (feed.revision + 1) as Revision
  feed.stream = watch(
    context,
    net,
    etcd,
    { type: "watch", ...allKeys, startRevision, prevKv: true, progressNotify: true },
    tagOf(state),
  )
}

/** Handles a response or watch message from etcd. Returns true if the caches advanced. */
export function onFeed(state: ApiServerState, context: Context, resources: Resources, delivery: Reply): boolean {
  const { feed } = state
  if ((delivery.tag as FeedTag).turn !== feed.turn) return false
  if (delivery.type === "chunk") return onMessages(state, context, resources, messagesOf(delivery))
  if (delivery.type === "ended") return wait(state, context)
  if (feed.phase === "reading") return onRead(state, context, delivery)
  const head = etcdResponseOf<"watch">(delivery)
  if (!isError(head)) return false
  if (head.error === compactedError) {
    // The missed changes were compacted, so relist, and end all watches so that their clients relist too.
    feed.filled = false
    endWatches(state, context)
    feedNext(state, context)
    return false
  }
  return wait(state, context)
}

function wait(state: ApiServerState, context: Context): false {
  state.feed.phase = "waiting"
  state.feed.turn++
  context.timer(feedTimer, plus(context.now, etcdRetryDelay), { type: "apiserver/feed" })
  return false
}

function onRead(
  state: ApiServerState,
  context: Context,
  delivery: Extract<Delivery, { type: "response" | "failed" }>,
): boolean {
  const response = etcdResponseOf<"range">(delivery)
  if (isError(response)) return wait(state, context)
  const { revision } = response.header
  state.feed.floor = revision
  for (const prefix of Object.keys(state.caches)) state.caches[prefix] = emptyCache(revision)
  for (const key of state.podsByNode.keys()) state.podsByNode.delete(key)
  for (const key of state.unreadable.keys()) state.unreadable.delete(key)
  state.load.cachedBytes = 0
  for (const kv of response.kvs) fill(state, context, kv)
  state.access = takeSnapshot(state.caches, state.access)
  noteDefinitions(state)
  state.feed.filled = true
  state.feed.revision = revision
  feedNext(state, context)
  return true
}

/** Adds the values to the caches that the server can decrypt with a new configuration. */
export function retryUnreadable(state: ApiServerState, context: Context): void {
  if (state.unreadable.size === 0) return
  for (const kv of state.unreadable.values()) {
    fill(state, context, kv)
    // Watches that resume have missed this value, and must list again.
    cacheOf(state, prefixOfKey(kv.key) ?? "").floor = state.feed.revision
  }
  state.access = takeSnapshot(state.caches, state.access)
  noteDefinitions(state)
}

function fill(state: ApiServerState, context: Context, kv: KeyValue): void {
  const prefix = prefixOfKey(kv.key)
  if (prefix === undefined || noteIfUnreadable(state, context, prefix, kv)) return
  cacheOf(state, prefix).objects.set(kv.key, objectOf(kv))
  state.load.cachedBytes += cachedBytes(bytesOfVersion(kv))
  if (prefix === podsPrefix) indexPod(state.podsByNode, kv.key, objectOf(kv))
  noteNeededResources(state, objectOf(kv))
}

function noteNeededResources({ feed }: ApiServerState, object: ApiObject): void {
  for (const resource of resourcesNeededBy(object))
    if (!feed.neededResources.includes(resource))
      feed.neededResources = Object.freeze([...feed.neededResources, resource])
}

/** The cache of a resource. If none exists yet, creates an empty one whose history starts at the initial list. */
function cacheOf({ caches, feed }: ApiServerState, prefix: string): ResourceCache {
  return (caches[prefix] ??= emptyCache(feed.floor))
}

function onMessages(
  state: ApiServerState,
  context: Context,
  resources: Resources,
  messages: readonly WatchMessage[],
): boolean {
  const { feed, config } = state
  const outbox: Outbox = new Map()
  const neededBefore = feed.neededResources
  let part = 0
  let accessChanged = false
  for (const { header, events } of messages) {
    for (const change of events) {
      const cause = context.partOf(part++)
      const prefix = prefixOfKey(change.kv.key)
      if (prefix === undefined) continue
      if (noteIfUnreadable(state, context, prefix, change.kv)) {
        endWatches(state, context, prefix)
        continue
      }
      const cache = cacheOf(state, prefix)
      const event = applyChange(cache, change, context.now)
      if (!event) continue
      trimHistory(cache, context.now, config)
      noteNeededResources(state, event.object)
      if (prefix === podsPrefix)
        indexPod(state.podsByNode, event.key, event.type === "DELETED" ? undefined : event.object, event.previous)
      accessChanged ||= accessPrefixes.has(prefix)
      if (prefix === definitionsPrefix) onDefinition(state, context, event)
      else if (prefix === serviceCidrsPrefix && event.key !== `${prefix}kubernetes`)
        context.timer("service-cidrs", (context.now + 1) as Context["now"], { type: "apiserver/service-cidrs" })
      let watchers = 0
      for (const resource of withDefined(resources, state.definitions).under(prefix))
        watchers += collect(outbox, state, context, resource, event, cause)
      payForChange(state, context, change, watchers)
    }
    feed.revision = header.revision
  }
  if (accessChanged) state.access = takeSnapshot(state.caches, state.access)
  deliver(outbox, state, context, withDefined(resources, state.definitions))
  if (feed.neededResources !== neededBefore)
    for (const watcher of state.watchers.byId.values()) sendNeededResources(state, context, resources, watcher)
  return true
}

function noteDefinitions(state: ApiServerState): void {
  state.definitions = Object.freeze(objectsFrom(state.caches[definitionsPrefix], definitionsPrefix))
}

/** The fields of a CRD that determine which kinds it serves. */
const servedKindsOf = (definition: Definition): Json => [
  definition.spec,
  definition.status?.acceptedNames ?? null,
  isTrue(definition, "Established"),
]

/**
 * Handles a change to a CRD. If it was added or deleted, or its served kinds changed, ends the watches on its objects
 * so that clients reconnect.
 */
function onDefinition(state: ApiServerState, context: Context, { type, object, previous }: CacheEvent): void {
  noteDefinitions(state)
  const { spec } = object as Definition
  if (
    type === "MODIFIED" &&
    previous &&
    equalJson(servedKindsOf(object as Definition), servedKindsOf(previous as Definition))
  )
    return
  endWatches(state, context, customPrefix(spec.group, spec.names.plural))
}

/** Ends the watches of one resource, or all watches. */
function endWatches(state: ApiServerState, context: Context, prefix?: string): void {
  const { watchers, net } = state
  for (const watcher of watchers.byId.values()) {
    if (prefix !== undefined && watcher.prefix !== prefix) continue
    removeWatcher(watchers, watcher)
    context.cancel(`watch/${watcher.id}`)
    end(context, net, watcher.stream)
    endAuditedStream(state, context, watcher.stream)
  }
}
