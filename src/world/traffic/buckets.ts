import type { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"

/** Why a request failed. */
export type Failure = "refused" | "timeout" | "reset" | "unreachable" | "dns" | "4xx" | "5xx"

type Counts = Readonly<Record<string, number>>

/**
 * The counts for one time span of a traffic flow (a steady stream of simulated requests). As on a dashboard, requests
 * are counted when sent, and responses and errors when they arrive. Over all buckets, sent equals succeeded plus failed
 * plus in flight.
 */
export interface Bucket {
  readonly at: Micros
  readonly span: Micros
  readonly sent: number
  /** The tries that failed and are repeated. No other count includes them. */
  readonly retried: number
  /** Responses below 500, by status class such as "2xx". */
  readonly ok: Counts
  /** Failed requests, by {@link Failure}. */
  readonly errors: Counts
  /** The latencies of the responses below 500, as counts by {@link latencySlot}. */
  readonly latency: Readonly<Record<number, number>>
  /**
   * `endpoints` counts responses below 500, and `failing` counts failures, by the endpoint's address and port if known.
   */
  readonly endpoints: Counts
  readonly failing: Counts
}

/** The bucket that is still being counted, as a plain record in an actor's state. */
export interface OpenBucket {
  at: Micros
  sent: number
  retried: number
  readonly ok: Record<string, number>
  readonly errors: Record<string, number>
  readonly latency: Record<number, number>
  readonly endpoints: Record<string, number>
  readonly failing: Record<string, number>
}

const tick = 100_000 as Micros
export const tickOf = (at: Micros): Micros => (at - (at % tick)) as Micros

export const openBucket = (at: Micros): OpenBucket => ({
  at,
  sent: 0,
  retried: 0,
  ok: {},
  errors: {},
  latency: {},
  endpoints: {},
  failing: {},
})

/** The number of endpoints that a bucket counts separately. The rest are combined. */
const endpointsMax = 50
const otherEndpoints = "other"

export function addTo(counts: Record<string, number>, key: string, by = 1): void {
  counts[key] = (counts[key] ?? 0) + by
}

/**
 * Adds to a count with a numeric key. It is separate from {@link addTo}, because JavaScript engines store numeric keys
 * differently and a function that sees both kinds of key is slow.
 */
export function addToSlot(counts: Record<number, number>, slot: number, by = 1): void {
  counts[slot] = (counts[slot] ?? 0) + by
}

export function addEndpoint(counts: Record<string, number>, key: string, by = 1): void {
  addTo(counts, key in counts || Object.keys(counts).length < endpointsMax ? key : otherEndpoints, by)
}

/** Closes a bucket whose time span has ended. */
export const closeBucket = (counts: OpenBucket): Bucket => ({ ...counts, span: tick })

const significantBits = 6

/** The histogram slot for a latency: the latency itself, rounded by at most 1.6%. */
export function latencySlot(micros: Micros): Micros {
  const step = 1 << Math.max(0, 32 - Math.clz32(micros) - significantBits)
  return (Math.round(micros / step) * step) as Micros
}

/** The latency at the percentile `permille / 10` (990 gives p99). Undefined if there are no responses. */
export function percentile(latency: Bucket["latency"], permille: number): Micros | undefined {
  const slots = Object.keys(latency)
    .map(Number)
    .sort((a, b) => a - b)
  const total = slots.reduce((sum, slot) => sum + (latency[slot] ?? 0), 0)
  if (total === 0) return undefined
  let left = Math.ceil((total * permille) / 1_000)
  for (const slot of slots) {
    left -= latency[slot] ?? 0
    if (left <= 0) return slot as Micros
  }
  return undefined
}

/** Merges buckets into one. */
function merged(at: Micros, span: Micros, buckets: readonly Bucket[]): Bucket {
  const all = openBucket(at)
  for (const bucket of buckets) {
    all.sent += bucket.sent
    all.retried += bucket.retried
    for (const key in bucket.ok) addTo(all.ok, key, bucket.ok[key])
    for (const key in bucket.errors) addTo(all.errors, key, bucket.errors[key])
    for (const slot of Object.keys(bucket.latency).map(Number)) addToSlot(all.latency, slot, bucket.latency[slot])
    for (const key in bucket.endpoints) addEndpoint(all.endpoints, key, bucket.endpoints[key])
    for (const key in bucket.failing) addEndpoint(all.failing, key, bucket.failing[key])
  }
  return { ...all, span }
}

/** A flow's buckets by start time. Recent ones are fine-grained and older ones coarser. */
export interface History {
  readonly tenths: Table<number, Bucket>
  readonly seconds: Table<number, Bucket>
  readonly tens: Table<number, Bucket>
}

/** Keeps a minute of 100 ms buckets, 15 minutes of 1 s buckets, and a day of 10 s buckets. */
const levels = [
  { from: "tenths", to: "seconds", span: 1_000_000 as Micros, retention: 60_000_000 },
  { from: "seconds", to: "tens", span: 10_000_000 as Micros, retention: 900_000_000 },
] as const
const tensMax = 8_640

/** Adds a closed bucket, and merges older buckets into coarser ones. */
export function addBucket(history: History, bucket: Bucket): void {
  history.tenths.set(bucket.at, bucket)
  for (const { from, to, span, retention } of levels) {
    for (
      let first = history[from].first();
      first && first[0] - (first[0] % span) + span <= bucket.at - retention;
      first = history[from].first()
    ) {
      const at = (first[0] - (first[0] % span)) as Micros
      const parts = history[from].values(at, at + span)
      for (const part of parts) history[from].delete(part.at)
      history[to].set(at, merged(at, span, parts))
    }
  }
  while (history.tens.size > tensMax) history.tens.delete(history.tens.first()?.[0] ?? 0)
}

/** All buckets, or those that start at `from` or later, oldest first. */
export const bucketsOf = ({ tens, seconds, tenths }: History, from?: number): readonly Bucket[] => [
  ...tens.values(from),
  ...seconds.values(from),
  ...tenths.values(from),
]

/** The total number of successful responses in a bucket. `failuresOf` gives the number of failures. */
export const responsesOf = ({ ok }: Bucket): number => sumOf(ok)
export const failuresOf = ({ errors }: Bucket): number => sumOf(errors)

const sumOf = (counts: Counts): number => Object.values(counts).reduce((sum, count) => sum + count, 0)
