import { Table } from "../../core/base/table.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import type { EventId } from "../../core/sim/types.ts"

/**
 * The simulation events that caused a key to be queued. If a key is added repeatedly while it waits, only the first
 * four distinct events are kept.
 */
export type Triggers = readonly EventId[]

const triggersMax = 4

/**
 * A queue of keys like client-go's work queue. A key is never processed concurrently with itself: if added during
 * processing, it is requeued afterwards. A failed key is retried after 5 ms, doubling up to 1,000 s. Retries across all
 * keys are limited to 10 per second, with a burst of 100.
 */
export interface Workqueue {
  next: number
  /** Queued keys by sequence number. `queued` is the reverse mapping. */
  readonly order: Table<number, string>
  readonly queued: Table<string, { readonly sequence: number; readonly triggers: Triggers }>
  readonly processing: Table<string, Triggers>
  /** Keys that were added while being processed. */
  readonly dirty: Table<string, Triggers>
  readonly failures: Table<string, number>
  /** Delayed keys. `due` orders them by time. */
  readonly later: Table<string, { readonly at: Micros; readonly trigger: EventId }>
  readonly due: Table<string, string>
  tokens: number
  tokensAt: Micros
}

const backoffFirst = millis(5)
const backoffMax = seconds(1_000)
const retryQps = 10
const retryBurst = 100

export const emptyQueue = (): Workqueue => ({
  next: 1,
  order: new Table(),
  queued: new Table(),
  processing: new Table(),
  dirty: new Table(),
  failures: new Table(),
  later: new Table(),
  due: new Table(),
  tokens: retryBurst,
  tokensAt: 0 as Micros,
})

/** Adds a key and records `trigger` as its cause. */
export function add(queue: Workqueue, key: string, trigger: EventId): void {
  const merged = (had: Triggers | undefined): Triggers =>
    had && (had.length >= triggersMax || had.includes(trigger)) ? had : Object.freeze([...(had ?? []), trigger])
  if (queue.processing.has(key)) return queue.dirty.set(key, merged(queue.dirty.get(key)))
  const known = queue.queued.get(key)
  const sequence = known?.sequence ?? queue.next++
  queue.queued.set(key, Object.freeze({ sequence, triggers: merged(known?.triggers) }))
  if (!known) queue.order.set(sequence, key)
}

/** Takes the oldest key. It counts as being processed until {@link done}. */
export function take(queue: Workqueue): { readonly key: string; readonly triggers: Triggers } | undefined {
  const first = queue.order.first()
  if (!first) return undefined
  const [sequence, key] = first
  const triggers = queue.queued.get(key)?.triggers ?? []
  queue.order.delete(sequence)
  queue.queued.delete(key)
  queue.processing.set(key, triggers)
  return { key, triggers }
}

/** Finishes processing a key, and requeues it if it was added in the meantime. */
export function done(queue: Workqueue, key: string): void {
  queue.processing.delete(key)
  const again = queue.dirty.get(key)
  if (!again) return
  queue.dirty.delete(key)
  for (const trigger of again) add(queue, key, trigger)
}

/** Records a failure and returns the retry time, to pass to {@link addLater}. */
export function backOff(queue: Workqueue, key: string, now: Micros): Micros {
  const failures = queue.failures.get(key) ?? 0
  queue.failures.set(key, failures + 1)
  const own = Math.min(backoffMax, backoffFirst * (failures > 20 ? 2 ** 20 : 1 << failures))
  const left = Math.min(retryBurst, queue.tokens + ((now - queue.tokensAt) * retryQps) / 1_000_000) - 1
  queue.tokens = left
  queue.tokensAt = now
  return (now + Math.max(own, left >= 0 ? 0 : Math.ceil((-left * 1_000_000) / retryQps))) as Micros
}

/** Resets a key's failure count after a success. */
export const forget = (queue: Workqueue, key: string): void => void queue.failures.delete(key)

/** Schedules the key for `at`, replacing any previously scheduled time. */
export function addLater(queue: Workqueue, key: string, at: Micros, trigger: EventId): void {
  const known = queue.later.get(key)
  if (known?.at !== at) {
    cancelLater(queue, key)
    queue.due.set(dueKey(at, key), key)
  }
  queue.later.set(key, Object.freeze({ at, trigger }))
}

/** Schedules the key for `at`, unless it is already scheduled for that time or earlier. */
export function addWithin(queue: Workqueue, key: string, at: Micros, trigger: EventId): void {
  if ((queue.later.get(key)?.at ?? Infinity) > at) addLater(queue, key, at, trigger)
}

/** Cancels a delayed add. */
export function cancelLater(queue: Workqueue, key: string): void {
  const known = queue.later.get(key)
  if (!known) return
  queue.due.delete(dueKey(known.at, key))
  queue.later.delete(key)
}

/** When the next key is due. */
export function nextDue(queue: Workqueue): Micros | undefined {
  const first = queue.due.first()
  return first && queue.later.get(first[1])?.at
}

/** Adds the delayed keys that are due, with their original triggers. */
export function addDue(queue: Workqueue, now: Micros): void {
  for (let first = queue.due.first(); first; first = queue.due.first()) {
    const key = first[1]
    const later = queue.later.get(key)
    if (!later || later.at > now) return
    cancelLater(queue, key)
    add(queue, key, later.trigger)
  }
}

const dueKey = (at: Micros, key: string): string => `${String(at).padStart(16, "0")}/${key}`
