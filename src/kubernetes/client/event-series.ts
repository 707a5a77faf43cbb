import { deepFreeze } from "../../core/base/freeze.ts"
import { Table } from "../../core/base/table.ts"
import { minutes, type Micros } from "../../core/base/time.ts"
import { formatMicroTime, instantAt, type Instant } from "../../core/base/instant.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Sockets } from "../../machine/net/sockets.ts"
import type { Context } from "../../core/sim/types.ts"
import { sendRequest, type ApiClient, type Requester, type ApiReply } from "./api-client.ts"
import { eventName } from "./event-name.ts"

/** An Event to record: its object, the action taken and the reason. */
export interface SeriesDraft {
  readonly regarding: ApiObject
  readonly type: "Normal" | "Warning"
  readonly reason: string
  readonly action: string
  readonly note: string
}

/**
 * Writes events.k8s.io/v1 Events, like client-go's newer recorder. If an event repeats within six minutes for the same
 * resourceVersion of an object, it becomes a series, even if the note differs. A series is written when it starts, then
 * at most every 30 minutes.
 * There are two differences from upstream. The final count is not written when a series ends. And a repeat that occurs
 * while the Event is being created is patched in after the create succeeds, whereas upstream may patch too early and
 * then fall back to creating the Event.
 */
export interface SeriesRecorder {
  readonly controller: string
  readonly instance: string
  readonly requester: Requester
  readonly known: Table<string, KnownSeries>
}

interface KnownSeries {
  readonly name: string
  readonly namespace: string
  readonly count: number
  readonly seenAt: Micros
  readonly writtenAt: Micros
  readonly isCreated: boolean
}

interface SeriesTag {
  readonly series: string
  readonly key: string
}

const finishedAfter = minutes(6)
const refreshInterval = minutes(30)
const knownMax = 1_024

export const seriesRecorder = (controller: string, instance: string, requester: Requester): SeriesRecorder => ({
  controller,
  instance,
  requester,
  known: new Table(),
})

export const isSeriesTag = (tag: unknown): tag is SeriesTag =>
  typeof tag === "object" && tag !== null && "series" in tag

/** Creates an Event or, if the same one occurred in the last six minutes, counts the repeat in that Event's series. */
export function recordSeries(
  context: Context,
  net: Sockets,
  client: ApiClient,
  self: SeriesRecorder,
  draft: SeriesDraft,
): void {
  const regarding = referenceTo(draft.regarding)
  const key = JSON.stringify([draft.type, draft.reason, draft.action, regarding])
  const known = self.known.get(key)
  if (!known || context.now - known.seenAt > finishedAfter)
    return create(context, net, client, self, draft, key, regarding)
  const next = Object.freeze({ ...known, count: known.count + 1, seenAt: context.now })
  self.known.set(key, next)
  if (known.isCreated && (next.count === 2 || context.now - known.writtenAt > refreshInterval))
    patch(context, net, client, self, key, next)
}

/** Handles the reply to a write. After a failure, the next occurrence creates a new Event. */
export function onSeriesReply(
  context: Context,
  net: Sockets,
  client: ApiClient,
  self: SeriesRecorder,
  reply: ApiReply,
): void {
  const { key } = reply.tag as SeriesTag
  const known = self.known.get(key)
  if (reply.type !== "answer" || reply.response.status >= 300) return void self.known.delete(key)
  if (!known || known.isCreated) return
  const next = Object.freeze({ ...known, isCreated: true })
  self.known.set(key, next)
  if (next.count > 1) patch(context, net, client, self, key, next)
}

function patch(
  context: Context,
  net: Sockets,
  client: ApiClient,
  self: SeriesRecorder,
  key: string,
  known: KnownSeries,
): void {
  self.known.set(key, Object.freeze({ ...known, writtenAt: context.now }))
  const path = `/apis/events.k8s.io/v1/namespaces/${known.namespace}/events/${known.name}`
  const body = {
    series: {
      count: known.count,
      lastObservedTime: formatMicroTime(instantAt(context.epochMicros as Instant, known.seenAt)),
    },
  }
  sendRequest(
    context,
    net,
    client,
    self.requester,
    { method: "PATCH", path, contentType: "application/strategic-merge-patch+json", body },
    tagOf(self, key),
  )
}

const tagOf = ({ controller }: SeriesRecorder, key: string): SeriesTag => Object.freeze({ series: controller, key })

function referenceTo({ apiVersion, kind, metadata: { name, namespace, uid, resourceVersion } }: ApiObject): JsonObject {
  return {
    apiVersion,
    kind,
    name,
    ...(namespace ? { namespace } : {}),
    ...(uid ? { uid } : {}),
    ...(resourceVersion ? { resourceVersion } : {}),
  }
}

function create(
  context: Context,
  net: Sockets,
  client: ApiClient,
  self: SeriesRecorder,
  draft: SeriesDraft,
  key: string,
  regarding: JsonObject,
): void {
  const { metadata } = draft.regarding
  const namespace = metadata.namespace ?? "default"
  const name = eventName(context, metadata.name)
  const { type, reason, action, note } = draft
  const body: JsonObject = {
    apiVersion: "events.k8s.io/v1",
    kind: "Event",
    metadata: { name, namespace },
    eventTime: formatMicroTime(instantAt(context.epochMicros as Instant, context.now)),
    reportingController: self.controller,
    reportingInstance: self.instance,
    action,
    reason,
    regarding,
    note,
    type,
  }
  if (self.known.size >= knownMax) self.known.clear()
  self.known.set(
    key,
    Object.freeze({ name, namespace, count: 1, seenAt: context.now, writtenAt: context.now, isCreated: false }),
  )
  sendRequest(
    context,
    net,
    client,
    self.requester,
    { method: "POST", path: `/apis/events.k8s.io/v1/namespaces/${namespace}/events`, body: deepFreeze(body) },
    tagOf(self, key),
  )
}
