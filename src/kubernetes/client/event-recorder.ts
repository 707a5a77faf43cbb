import { seconds, type Micros } from "../../core/base/time.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { Table } from "../../core/base/table.ts"
import { formatTime, instantAt, type Instant } from "../../core/base/instant.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Sockets } from "../../machine/net/sockets.ts"
import type { Body, Context } from "../../core/sim/types.ts"
import { sendRequest, type ApiClient, type Requester, type ApiReply } from "./api-client.ts"
import { correlate, emptyCorrelation, type Correlated, type Correlation, type EventDraft } from "./event-correlation.ts"
import { eventName } from "./event-name.ts"

/**
 * Writes core/v1 Events one at a time, like client-go's recorder. An undeliverable Event is retried for about two
 * minutes, while up to a thousand others wait.
 */
export interface Recorder {
  readonly component: string
  readonly host: string
  readonly requester: Requester
  readonly correlation: Correlation
  /** Queued events, by sequence number. */
  readonly waiting: Table<number, Waiting>
  next: number
  /** The event being sent, and its number of attempts. */
  sending: (Correlated & { readonly at: string; readonly tries: number }) | undefined
}

interface Waiting {
  readonly draft: EventDraft
  readonly at: string
}

interface RecorderTag {
  readonly recorder: string
}

interface RecorderTimer extends RecorderTag {
  readonly type: "recorder/again"
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    eventRecorder: RecorderTimer
  }
}

const waitingMax = 1_000
const triesMax = 12
const retryAfter = seconds(10)

export const recorder = (component: string, host: string, requester: Requester): Recorder => ({
  component,
  host,
  requester,
  correlation: emptyCorrelation(),
  waiting: new Table(),
  next: 1,
  sending: undefined,
})

export const isRecorderTag = (tag: unknown): tag is RecorderTag =>
  typeof tag === "object" && tag !== null && "recorder" in tag
export const isRecorderTimer = (body: Body): body is RecorderTimer => body.type === "recorder/again"

/**
 * Queues an event, or drops it if the queue is full. If it repeats an earlier event, sending it increments that Event's
 * count instead of creating a new one.
 */
export function record(context: Context, net: Sockets, client: ApiClient, self: Recorder, draft: EventDraft): void {
  if (self.waiting.size >= waitingMax) return
  const at = formatTime(instantAt(context.epochMicros as Instant, context.now))
  self.waiting.set(self.next++, deepFreeze({ draft, at }))
  sendNext(context, net, client, self)
}

/**
 * Handles the reply to a write. If the Event being patched no longer exists, it is created again. A network failure is
 * retried, up to `triesMax` attempts in all. An Event that the server rejects is dropped.
 */
export function onRecorderReply(
  context: Context,
  net: Sockets,
  client: ApiClient,
  self: Recorder,
  reply: ApiReply,
): void {
  const { sending } = self
  if (!sending) return
  if (reply.type === "answer") {
    if (reply.response.status === 404 && sending.observed.count > 1) return create(context, net, client, self)
  } else if (sending.tries < triesMax) {
    self.sending = Object.freeze({ ...sending, tries: sending.tries + 1 })
    // The first delay is random, so that clients of the same failed server do not all retry at once.
    const wait = sending.tries === 1 ? 1 + context.draw("event retry", retryAfter) : retryAfter
    const timer: RecorderTimer = { type: "recorder/again", recorder: self.component }
    return context.timer(`recorder/${self.component}`, (context.now + wait) as Micros, timer)
  }
  self.sending = undefined
  sendNext(context, net, client, self)
}

/** Retries the current event. */
export function onRecorderTimer(context: Context, net: Sockets, client: ApiClient, self: Recorder): void {
  if (self.sending) sendCurrent(context, net, client, self)
}

function sendNext(context: Context, net: Sockets, client: ApiClient, self: Recorder): void {
  while (!self.sending) {
    const first = self.waiting.first()
    if (!first) return
    self.waiting.delete(first[0])
    const { draft, at } = first[1]
    const correlated = correlate(self.correlation, draft, at, context.now, () =>
      eventName(context, draft.involved.name),
    )
    if (!correlated) continue
    self.sending = deepFreeze({ ...correlated, at, tries: 1 })
    sendCurrent(context, net, client, self)
  }
}

function sendCurrent(context: Context, net: Sockets, client: ApiClient, self: Recorder): void {
  if (!self.sending) return
  const { observed, draft, at } = self.sending
  if (observed.count === 1) return create(context, net, client, self)
  const path = `${pathOf(draft)}/${observed.name}`
  const body = { count: observed.count, lastTimestamp: at, message: draft.message }
  sendRequest(
    context,
    net,
    client,
    self.requester,
    { method: "PATCH", path, contentType: "application/strategic-merge-patch+json", body },
    tagOf(self),
  )
}

function create(context: Context, net: Sockets, client: ApiClient, self: Recorder): void {
  if (!self.sending) return
  const { observed, draft, at } = self.sending
  const { involved, type, reason, message } = draft
  const event: JsonObject = {
    apiVersion: "v1",
    kind: "Event",
    metadata: { name: observed.name, namespace: namespaceOf(draft) },
    involvedObject: { ...involved },
    reason,
    message,
    source: self.host === "" ? { component: self.component } : { component: self.component, host: self.host },
    firstTimestamp: observed.first,
    lastTimestamp: at,
    count: observed.count,
    type,
    eventTime: null,
    reportingComponent: self.component,
    reportingInstance: self.host,
  }
  sendRequest(context, net, client, self.requester, { method: "POST", path: pathOf(draft), body: event }, tagOf(self))
}

const tagOf = ({ component }: Recorder): RecorderTag => Object.freeze({ recorder: component })
const namespaceOf = ({ involved: { namespace } }: EventDraft): string => namespace ?? "default"
const pathOf = (draft: EventDraft): string => `/api/v1/namespaces/${namespaceOf(draft)}/events`
