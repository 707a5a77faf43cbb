import { matchesFields } from "../../../core/api/field-selectors.ts"
import type { ApiObject, WatchEvent, WatchEventType } from "../../../core/api/meta.ts"
import { matches } from "../../../core/api/selectors.ts"
import { derived } from "../../../core/base/memo.ts"
import type { Context, EventId } from "../../../core/sim/types.ts"
import { serve, type Resource, type Resources } from "../resources.ts"
import type { ApiServerState } from "../state.ts"
import { atRevision } from "../stored.ts"
import type { CacheEvent } from "./cache.ts"
import { sendWatchEvents } from "./send-watch-events.ts"
import { queueForConversion, watchersOf, type WatchPlan } from "./watchers.ts"
import { webhookOf } from "../conversion.ts"

/**
 * The events waiting to be sent, by watcher ID. Each watch event is paired with the simulation event that caused it.
 * Watchers that get the same single event share an entry.
 */
export type Outbox = Map<number, PendingEvents>

interface PendingEvents {
  readonly events: readonly WatchEvent[]
  readonly causes: readonly EventId[]
}

/**
 * Queues a change for the watchers that it matches. Watchers that get the same event share one object, so it is hashed
 * and cloned once. Returns the number of those watchers.
 */
export function collect(
  outbox: Outbox,
  { watchers }: ApiServerState,
  context: Context,
  resource: Resource,
  event: CacheEvent,
  cause: EventId,
): number {
  let count = 0
  let shared: { readonly events: readonly [WatchEvent]; readonly causes: readonly [EventId] } | undefined
  for (const id of watchersOf(watchers, resource, event)) {
    const watcher = watchers.byId.get(id)
    if (!watcher || event.revision <= watcher.from) continue
    if (webhookOf(resource)) {
      queueForConversion(watchers, context, watcher, [event])
      continue
    }
    const seen = eventFor(watcher, resource, event)
    if (!seen) continue
    count++
    if (shared?.events[0].type !== seen.type || shared.events[0].object !== seen.object)
      shared = { events: Object.freeze([seen] as const), causes: [cause] }
    const pending = outbox.get(id)
    outbox.set(
      id,
      pending ? { events: [...pending.events, shared.events[0]], causes: [...pending.causes, cause] } : shared,
    )
  }
  return count
}

/** Sends each watcher all of its pending events in one message. */
export function deliver(outbox: Outbox, state: ApiServerState, context: Context, resources: Resources): void {
  for (const [id, { events, causes }] of outbox) {
    const watcher = state.watchers.byId.get(id)
    if (watcher) context.onBehalf(causes, () => sendWatchEvents(state, context, resources, watcher, events))
  }
}

/**
 * The event to send to a watcher, given its selectors. An object that starts to match is ADDED. One that stops matching
 * is DELETED, with its previous content. Returns undefined if the object matches neither before nor after the change.
 */
export function eventFor(
  plan: WatchPlan,
  resource: Resource,
  { type, object, previous, revision }: CacheEvent,
): WatchEvent | undefined {
  if (plan.labels.length === 0 && plan.fields.length === 0) return wrap(type, serve(resource, object))
  const now = type !== "DELETED" && selects(plan, resource, object)
  const before = previous !== undefined && selects(plan, resource, previous)
  if (now) return wrap(before ? "MODIFIED" : "ADDED", serve(resource, object))
  if (!before) return undefined
  return wrap("DELETED", serve(resource, type === "DELETED" ? object : atRevision(previous, String(revision))))
}

/** Whether an object matches the selectors of a watch or list. */
export function selects(
  { labels, fields }: Pick<WatchPlan, "labels" | "fields">,
  resource: Resource,
  object: ApiObject,
): boolean {
  const { metadata } = object
  return (
    (labels.length === 0 || matches(labels, metadata.labels)) &&
    (fields.length === 0 || matchesFields(resource.kind, fields, serve(resource, object)))
  )
}

/** The initial ADDED event for an object. Memoized, because many watches start with the same objects. */
export const wrapListed = derived((object: ApiObject) => wrap("ADDED", object))

const wrap = (type: WatchEventType, object: ApiObject): WatchEvent => Object.freeze({ type, object })
