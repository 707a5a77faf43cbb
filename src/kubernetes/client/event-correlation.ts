import { minutes, type Micros } from "../../core/base/time.ts"
import type { ObjectMeta } from "../../core/api/meta.ts"
import { emptyLruCache, lruSet, lruGet, type LruCache } from "./lru-cache.ts"

/** A reference to the object that an Event concerns. */
export interface Involved {
  readonly apiVersion: string
  readonly kind: string
  readonly name: string
  readonly namespace?: string
  readonly uid?: string
  readonly resourceVersion?: string
  /** The part of the object concerned, such as a Pod's container. */
  readonly fieldPath?: string
}

/** Builds an Event's reference to an object, at its observed resourceVersion. */
export function involving(
  { apiVersion, kind }: Pick<Involved, "apiVersion" | "kind">,
  { name, namespace = "", uid = "", resourceVersion }: ObjectMeta,
): Involved {
  return { apiVersion, kind, namespace, name, uid, ...(resourceVersion === undefined ? {} : { resourceVersion }) }
}

export interface EventDraft {
  readonly involved: Involved
  readonly type: "Normal" | "Warning"
  readonly reason: string
  readonly message: string
}

/** A recorder's caches for deduplicating, aggregating and rate-limiting Events. */
export interface Correlation {
  readonly known: LruCache<Observed>
  /** Per object, event type and reason: the recent distinct messages, and the time of the last event. */
  readonly similar: LruCache<{ readonly last: Micros; readonly messages: readonly string[] }>
  /** Per object and event type: the spam filter's tokens at a given time. */
  readonly spam: LruCache<readonly [tokens: number, at: Micros]>
}

/**
 * An Event's name, count and first timestamp. A `count` above one means that the same event has occurred before, so the
 * existing Event is updated.
 */
export interface Observed {
  readonly name: string
  readonly count: number
  readonly first: string
}

export interface Correlated {
  readonly draft: EventDraft
  readonly observed: Observed
}

const similarMax = 10
const similarWithin = minutes(10)
const spamBurst = 25
const spamRefill = minutes(5)
/** The size of each of client-go's caches. */
const cacheSize = 4_096

export const emptyCorrelation = (): Correlation => ({
  known: emptyLruCache(cacheSize),
  similar: emptyLruCache(cacheSize),
  spam: emptyLruCache(cacheSize),
})

/**
 * client-go's event correlator. A repeated event increments the count of the first. From the tenth distinct message for
 * one reason and object, with no gap over ten minutes, events merge into one "(combined from similar events)". After a
 * burst of 25, an object gets one event of each type every five minutes.
 * Returns undefined if the event is suppressed. `name` generates the name of a new Event.
 */
export function correlate(
  { known, similar, spam }: Correlation,
  given: EventDraft,
  at: string,
  now: Micros,
  name: () => string,
): Correlated | undefined {
  const { kind, namespace = "", name: object, uid = "", apiVersion, fieldPath = "" } = given.involved
  const about = [kind, namespace, object, uid, apiVersion].join("/")
  const reason = [about, given.type, given.reason].join("/")
  const combined = isCombined(similar, reason, given.message, now)
  const draft = combined ? { ...given, message: `(combined from similar events): ${given.message}` } : given
  const key = combined ? reason : [reason, fieldPath, given.message].join("/")
  const before = lruGet(known, key)
  const observed = Object.freeze(
    before ? { ...before, count: before.count + 1 } : { name: name(), count: 1, first: at },
  )
  lruSet(known, key, observed)
  return isSpam(spam, `${about}/${given.type}`, now) ? undefined : { draft, observed }
}

function isCombined(similar: Correlation["similar"], key: string, message: string, now: Micros): boolean {
  const cached = lruGet(similar, key)
  const before = cached && now - cached.last <= similarWithin ? cached.messages : []
  const messages = before.includes(message) ? before : [...before, message]
  const many = messages.length >= similarMax
  // Once the list is full, upstream drops an arbitrary message. This drops the oldest.
  lruSet(similar, key, Object.freeze({ last: now, messages: Object.freeze(many ? messages.slice(1) : messages) }))
  return many
}

function isSpam(spam: Correlation["spam"], key: string, now: Micros): boolean {
  const [tokens, at] = lruGet(spam, key) ?? [spamBurst, now]
  const available = Math.min(spamBurst, tokens + (now - at) / spamRefill)
  lruSet(spam, key, Object.freeze([available < 1 ? available : available - 1, now] as const))
  return available < 1
}
