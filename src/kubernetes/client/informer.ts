import { Table } from "../../core/base/table.ts"
import { millis, minutes, seconds, type Micros } from "../../core/base/time.ts"
import { keyOf, type ApiObject, type Status } from "../../core/api/meta.ts"
import { collectionPath, queryText } from "../../core/api/path.ts"
import { neededResourcesKey } from "../../core/api/rules/garbage-collection.ts"
import { readFieldsHeader } from "../../machine/net/http.ts"
import type { Sockets } from "../../machine/net/sockets.ts"
import type { Body, Context, EventId } from "../../core/sim/types.ts"
import { reindex, type Indexed, type IndexName } from "./indexes.ts"
import { unwatch, watch, type ApiClient, type Requester, type ApiReply } from "./api-client.ts"

/** The resource to watch, optionally limited by namespace or selector. */
export interface Watched {
  readonly group: string
  readonly version: string
  readonly plural: string
  readonly namespaced: boolean
  readonly namespace?: string
  readonly fieldSelector?: string
  readonly labelSelector?: string
  /**
   * The only fields that the informer's user reads, such as "spec.podCIDR". The server skips updates that change none
   * of them, so other fields of the cached objects may be out of date.
   */
  readonly reads?: readonly string[]
  /** Asks the server for {@link Informer.neededResources}. */
  readonly isCollector?: true
  /** How long each change takes to reach the cache. A list is not delayed. */
  readonly lagMicros?: number
  /** The secondary indexes to maintain. */
  readonly indexes?: readonly IndexName[]
}

/**
 * A cache of the objects of one kind, like client-go's reflector and store. Its watch starts with all existing objects
 * ("watch list", the default since 1.35), followed by changes. A broken watch resumes from the last revision. If the
 * server no longer has that revision, the informer relists.
 */
export interface Informer {
  readonly name: string
  readonly watched: Watched
  readonly requester: Requester
  /** By "namespace/name", or "name". */
  readonly cache: Table<string, ApiObject>
  readonly indexed: Indexed
  /**
   * The objects received so far during a list, which is the start of a watch that delivers all existing objects. They
   * replace the cache when the list is complete.
   */
  readonly incoming: Table<string, ApiObject>
  listing: boolean
  /** Whether the first list has completed. */
  synced: boolean
  revision: string
  /** Identifies the current watch, so that replies to earlier ones are ignored. */
  attempt: number
  failures: number
  /** When the first of the consecutive failures counted in `failures` happened. */
  failingSince: Micros
  /** When the current watch was requested. `hasEvents` is whether it has delivered any event. */
  openedAt: Micros
  hasEvents: boolean
  /** The built-in resources that the garbage collector must also watch, separated by commas. */
  neededResources?: string
}

export interface Change {
  readonly key: string
  readonly object: ApiObject | undefined
  readonly before: ApiObject | undefined
  /**
   * The simulation event to record as the cause of this change: the message that delivered it or, if the message
   * carried several changes, the cause of this particular one.
   */
  readonly cause: EventId
}

interface InformerTag {
  readonly informer: string
  readonly attempt: number
}

export interface InformerTimer {
  readonly type: "informer/retry"
  readonly informer: string
}

interface LateReply {
  readonly type: "informer/late"
  readonly informer: string
  readonly reply: ApiReply
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    informer: InformerTimer | LateReply
  }
}

/** The backoff of client-go's reflector: 800 ms after a failure, doubling up to 30 s, with jitter. */
const backoffFirst = millis(800)
const backoffMax = seconds(30)
/** The backoff returns to its first delay this long after the first failure, even if every attempt since has failed. */
const backoffReset = minutes(2)
/** A watch that ends sooner than this without any event counts as a failure. */
const healthyDurationMin = seconds(1)
/** The minimum `timeoutSeconds` of a watch. Each watch picks a random timeout of five to ten minutes. */
const watchSecondsMin = 300

export const informer = (name: string, watched: Watched, requester: Requester): Informer => ({
  name,
  watched,
  requester,
  cache: new Table(),
  indexed: new Table(),
  incoming: new Table(),
  listing: false,
  synced: false,
  revision: "",
  attempt: 0,
  failures: 0,
  failingSince: 0 as Micros,
  openedAt: 0 as Micros,
  hasEvents: false,
})

/** Opens the informer's watch. */
export function startInformer(context: Context, net: Sockets, client: ApiClient, self: Informer): void {
  self.attempt++
  self.listing = self.revision === ""
  self.incoming.clear()
  self.openedAt = context.now
  self.hasEvents = false
  const { watched, requester, revision } = self
  const start = self.listing
    ? { sendInitialEvents: true, resourceVersionMatch: "NotOlderThan" }
    : { resourceVersion: revision }
  const timeoutSeconds = watchSecondsMin + context.draw(`watch ${self.name}`, watchSecondsMin)
  const query = queryText({
    allowWatchBookmarks: true,
    fieldSelector: watched.fieldSelector,
    labelSelector: watched.labelSelector,
    ...start,
    timeoutSeconds,
    watch: true,
  })
  const tag: InformerTag = Object.freeze({ informer: self.name, attempt: self.attempt })
  const headers = watched.isCollector
    ? { [neededResourcesKey]: "true" }
    : watched.reads && { [readFieldsHeader]: watched.reads.join() }
  watch(context, net, client, requester, `${collectionPath(watched, watched.namespace)}${query}`, tag, headers)
}

/** Stops the informer and discards its replies in flight. */
export function stopInformer(context: Context, net: Sockets, client: ApiClient, { name }: Informer): void {
  context.cancel(`informer/${name}`)
  unwatch(context, net, client, (tag) => (tag as Partial<InformerTag> | undefined)?.informer === name)
}

/** Whether a reply or timer belongs to this informer. */
export function isForInformer(self: Informer, input: ApiReply | Body): boolean {
  if ("tag" in input) return (input.tag as Partial<InformerTag> | undefined)?.informer === self.name
  return (input.type === "informer/retry" || input.type === "informer/late") && input.informer === self.name
}

/** Handles a reply or timer for this informer. Returns the changes to its cache, in order. */
export function onInformerInput(
  context: Context,
  net: Sockets,
  client: ApiClient,
  self: Informer,
  input: ApiReply | Body,
): readonly Change[] {
  if (input.type === "informer/late") return takeReply(context, self, input.reply)
  if (!("tag" in input)) {
    startInformer(context, net, client, self)
    return []
  }
  const { lagMicros } = self.watched
  if (!lagMicros || self.listing) return takeReply(context, self, input as ApiReply)
  const late: LateReply = { type: "informer/late", informer: self.name, reply: input as ApiReply }
  context.send(context.self, context.incarnation, (context.now + lagMicros) as Micros, late)
  return []
}

function takeReply(context: Context, self: Informer, reply: ApiReply): readonly Change[] {
  if ((reply.tag as unknown as InformerTag).attempt !== self.attempt) return []
  if (reply.type === "events") return takeEvents(context, self, reply.items as readonly WatchItem[])
  if (reply.type === "answer" && reply.response.status === 200) return []
  if (reply.type === "answer" && reply.response.status === 410) self.revision = ""
  // Reopen the watch immediately if it delivered events, even if its connection then broke, or if it ended normally
  // after at least `healthyDurationMin`. In every other case, back off.
  rewatch(
    context,
    self,
    reply.type !== "answer" &&
      (self.hasEvents || (reply.type === "ended" && context.now >= self.openedAt + healthyDurationMin)),
  )
  return []
}

/** The objects of an informer, in key order. */
export const objectsOf = <T extends ApiObject>(self: Informer): readonly T[] => self.cache.values() as T[]

interface WatchItem {
  readonly type: "ADDED" | "MODIFIED" | "DELETED" | "BOOKMARK" | "ERROR"
  readonly object: ApiObject
}

function takeEvents(context: Context, self: Informer, items: readonly WatchItem[]): Change[] {
  const changes: Change[] = []
  for (const [index, item] of items.entries()) {
    if (item.type === "ERROR") {
      // Relist after any error, such as an expired revision, except for 429 Too Many Requests.
      if ((item.object as unknown as Status).code !== 429) self.revision = ""
      rewatch(context, self, false)
      return changes
    }
    changes.push(...takeEvent(self, item, context.partOf(index)))
  }
  return changes
}

function takeEvent(self: Informer, { type, object }: WatchItem, cause: EventId): Change[] {
  self.failures = 0
  self.hasEvents = true
  self.revision = object.metadata.resourceVersion ?? self.revision
  const neededResources = type === "BOOKMARK" && object.metadata.annotations?.[neededResourcesKey]
  if (neededResources) self.neededResources = neededResources
  if (type === "BOOKMARK")
    return self.listing && object.metadata.annotations?.["k8s.io/initial-events-end"] === "true"
      ? replace(self, cause)
      : []
  const key = keyOf(object)
  if (self.listing) {
    self.incoming.set(key, object)
    return []
  }
  const before = self.cache.get(key)
  store(self, key, before, type === "DELETED" ? undefined : object)
  return [
    {
      key,
      object: type === "DELETED" ? undefined : object,
      before: before ?? (type === "DELETED" ? object : undefined),
      cause,
    },
  ]
}

function store(self: Informer, key: string, before: ApiObject | undefined, object: ApiObject | undefined): void {
  if (object) self.cache.set(key, object)
  else self.cache.delete(key)
  reindex(self.indexed, self.watched.indexes ?? [], before, object)
}

/** Replaces the cache with the completed list, and returns the differences. */
function replace(self: Informer, cause: EventId): Change[] {
  const changes: Change[] = []
  for (const [key, before] of self.cache.clone().entries()) {
    if (self.incoming.has(key)) continue
    store(self, key, before, undefined)
    changes.push({ key, object: undefined, before, cause })
  }
  for (const [key, object] of self.incoming.entries()) {
    const before = self.cache.get(key)
    if (
      before?.metadata.resourceVersion === object.metadata.resourceVersion &&
      before?.metadata.uid === object.metadata.uid
    )
      continue
    store(self, key, before, object)
    changes.push({ key, object, before, cause })
  }
  self.incoming.clear()
  self.listing = false
  self.synced = true
  return changes
}

/** Schedules the next watch: immediately after a healthy one, or after a backoff if it failed. */
function rewatch(context: Context, self: Informer, wasHealthy: boolean): void {
  self.attempt++
  if (self.listing) self.revision = ""
  const wait = wasHealthy ? 1 : backoff(context, self)
  const timer: InformerTimer = { type: "informer/retry", informer: self.name }
  context.timer(`informer/${self.name}`, (context.now + wait) as Micros, timer)
}

function backoff(context: Context, self: Informer): number {
  if (context.now - self.failingSince > backoffReset) self.failures = 0
  if (self.failures === 0) self.failingSince = context.now
  const wait = Math.min(backoffMax, backoffFirst * (1 << Math.min(self.failures, 10)))
  self.failures++
  return wait + context.draw(`backoff ${self.name}`, wait)
}
