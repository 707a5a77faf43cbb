import type { Micros } from "../base/time.ts"
import { allTime, isDuring, type Period } from "./period.ts"
import {
  eventId,
  hostOf,
  nothing,
  outside,
  slotOf,
  type ActorId,
  type Event,
  type EventId,
  type Evidence,
  type HostId,
} from "./types.ts"

/** One event in a causal chain: its times, sender and receiver, and the evidence for the decisions that it led to. */
export interface Step {
  readonly event: EventId
  /** The event whose handler sent it. `nothing` for an input or an initial event. */
  readonly cause: EventId
  readonly sentAt: Micros
  /** When the event was due. It was handled at that time, unless its receiver was hung. */
  readonly at: Micros
  /** The sending host. 0 is outside the simulation. */
  readonly host: HostId
  /** The sending process: "" for an input, or "stack" for the host itself. */
  readonly process: string
  readonly toHost: HostId
  readonly toSlot: number
  /** The event's type, and whether it is a timer. */
  readonly what: string
  readonly timer: boolean
  readonly evidence: readonly Evidence[]
}

/** The causal chain of an event, starting with the event itself. */
export interface Trace {
  readonly steps: readonly Step[]
  /**
   * The next event of the chain, if the trace is incomplete, and when it was handled. The trace stops there because the
   * event belongs to another shard (a worker that runs other hosts), was evicted, is outside the requested period, or
   * is beyond `stepsMax`.
   */
  readonly rest: Rest | undefined
}

interface Rest {
  readonly event: EventId
  readonly at: Micros
  /** The evidence recorded in this shard for that event, whose sender may be in another shard. */
  readonly evidence: readonly Evidence[]
}

/** Adds evidence to the first step, without duplicates. */
export function withEvidence(extra: readonly Evidence[], [first, ...others]: readonly Step[]): readonly Step[] {
  if (!first || extra.length === 0) return first ? [first, ...others] : []
  const known = new Map([...extra, ...first.evidence].map((each) => [JSON.stringify(each), each]))
  return [{ ...first, evidence: [...known.values()] }, ...others]
}

/** Each host's events are stored in chunks of this size, so that a thousand idle hosts use little memory. */
const chunkSize = 256
/**
 * The numbers stored per event: due time, send time, receiver, cause, and one value that packs the sender's slot, its
 * process name, the event's type and whether it is a timer.
 */
const numbersPerEvent = 5
/** The default number of chunks to keep: about a million events, in 42 MB. */
const chunksMax = 4_096
/**
 * The maximum number of events with stored evidence (the reasons for a decision). Most evidence only records that there
 * was nothing to do.
 */
const evidenceMax = 20_000
const namesMax = 2 ** 15
/** The maximum length of one trace. */
export const stepsMax = 2_000

/** Evidence, its time, and how many events its host had sent by then. */
interface RecordedEvidence {
  readonly evidence: Evidence
  readonly at: Micros
  readonly sent: number
}

interface HostLog {
  /**
   * The number of the chunk in `chunks[0]`. Chunk n holds the host's events from sequence number `n * chunkSize` on.
   */
  first: number
  readonly chunks: (Float64Array | undefined)[]
}

/**
 * A bounded log of one shard's events and their causes, indexed directly by sender and sequence number. The oldest
 * events are evicted, and can be recovered by replaying from an earlier point.
 */
export class Causes {
  readonly #hostLogs: (HostLog | undefined)[] = []
  /** The host and number of each chunk, oldest first. */
  #order: (readonly [host: HostId, piece: number])[] = []
  #spare: Float64Array | undefined
  readonly #names: string[] = [""]
  readonly #numbers = new Map<string, number>([["", 0]])
  readonly #evidence = new Map<EventId, RecordedEvidence[]>()
  readonly #chunksMax: number
  #evictedUntil = 0

  /** `eventsMax` is rounded up to whole chunks of 256. Each host always keeps its newest chunk. */
  constructor(eventsMax = chunksMax * chunkSize) {
    this.#chunksMax = Math.ceil(eventsMax / chunkSize)
  }

  /** Nothing that was recorded after this time has been evicted. */
  get evictedUntil(): Micros {
    return this.#evictedUntil as Micros
  }

  /** How much of the log's capacity is used, from 0 to about 1. */
  get fullness(): number {
    return Math.max(this.#order.length / this.#chunksMax, this.#evidence.size / evidenceMax)
  }

  /** Records an event that `process` sent at `now`. Inputs have an empty process name. */
  sent(event: Event, now: Micros, slot: number, process: string): void {
    const { from, seq } = event
    const chunk = Math.floor(seq / chunkSize)
    const hostLog = (this.#hostLogs[from] ??= { first: chunk, chunks: [] })
    const numbers = hostLog.chunks[chunk - hostLog.first] ?? this.#begin(from, hostLog, chunk)
    const offset = (seq % chunkSize) * numbersPerEvent
    numbers[offset] = event.at
    numbers[offset + 1] = now
    numbers[offset + 2] = event.to
    numbers[offset + 3] = event.cause
    numbers[offset + 4] =
      (slot * namesMax + this.#numberOf(process)) * 2 * namesMax +
      this.#numberOf(event.body.type) * 2 +
      (event.timer === "" ? 0 : 1)
  }

  /**
   * Records an event that has no cause, at the time when it is handled, unless it is already recorded. This covers the
   * initial events, which are sent before this log starts observing the simulation.
   */
  began(event: Event): void {
    if (!this.#stepOf(eventId(event.from, event.seq), allTime)) this.sent(event, 0 as Micros, 0, "")
  }

  /** Records the evidence for a decision that `event` caused. */
  explained(event: EventId, evidence: Evidence, sent: number, at: Micros): void {
    const extra = this.#evidence.get(event)
    if (extra) return void extra.push({ evidence, at, sent })
    this.#evidence.set(event, [{ evidence, at, sent }])
    if (this.#evidence.size <= evidenceMax) return
    for (const [oldest, recorded] of this.#evidence) {
      this.#evictedUntil = Math.max(this.#evictedUntil, recorded.at(-1)?.at ?? 0)
      return void this.#evidence.delete(oldest)
    }
  }

  /** The causal chain of `event`, which was handled at `at`, as far as this shard recorded it during `period`. */
  trace(event: EventId, at: Micros, period: Period = allTime): Trace {
    const steps: Step[] = []
    let next = event === nothing ? undefined : { event, at }
    while (next && steps.length < stepsMax) {
      const step = this.#stepOf(next.event, period, steps.at(-1))
      if (!step) break
      steps.push(step)
      next = step.cause === nothing ? undefined : { event: step.cause, at: step.sentAt }
    }
    return { steps, rest: next && { ...next, evidence: this.#evidenceBefore(next.event, period, steps.at(-1)) } }
  }

  /** Looks up an event. Returns undefined if it belongs to another shard or period, or was evicted. */
  #stepOf(event: EventId, period: Period, next?: Step): Step | undefined {
    const host = Math.floor(event / 2 ** 32) as HostId
    const seq = event % 2 ** 32
    const hostLog = this.#hostLogs[host]
    const numbers = hostLog?.chunks[Math.floor(seq / chunkSize) - hostLog.first]
    const offset = (seq % chunkSize) * numbersPerEvent
    if (!numbers || numbers[offset] === 0) return undefined
    const [at = 0, sentAt = 0, to = 0, cause = 0, names = 0] = numbers.subarray(offset, offset + numbersPerEvent)
    // Inputs and initial events have no sender, so they belong to the period in which they are handled.
    if (!isDuring(host === outside || sentAt === 0 ? at : sentAt, period)) return undefined
    const sort = names % (2 * namesMax)
    const process = Math.floor(names / (2 * namesMax)) % namesMax
    return {
      event,
      cause: cause as EventId,
      sentAt: sentAt as Micros,
      at: at as Micros,
      host,
      process: this.#names[process] ?? "",
      toHost: hostOf(to as ActorId),
      toSlot: slotOf(to as ActorId),
      what: this.#names[Math.floor(sort / 2)] ?? "",
      timer: sort % 2 === 1,
      evidence: this.#evidenceBefore(event, period, next),
    }
  }

  /**
   * The evidence recorded for `event` before its effect `next` was sent, newest first. One event can cause decisions at
   * many different times, and the later ones cannot have led to `next`.
   */
  #evidenceBefore(event: EventId, period: Period, next: Step | undefined): readonly Evidence[] {
    const before = next ? next.event % 2 ** 32 : Infinity
    return (this.#evidence.get(event) ?? [])
      .filter(({ at, sent }) => sent < before && isDuring(at, period))
      .map(({ evidence }) => evidence)
      .reverse()
  }

  #begin(host: HostId, hostLog: HostLog, chunk: number): Float64Array {
    if (this.#order.length >= this.#chunksMax) this.#evict()
    const numbers = this.#spare ?? new Float64Array(chunkSize * numbersPerEvent)
    this.#spare = undefined
    hostLog.chunks[chunk - hostLog.first] = numbers
    this.#order.push([host, chunk])
    return numbers
  }

  /** Evicts the oldest chunk, but never a host's newest. */
  #evict(): void {
    const kept: (readonly [HostId, number])[] = []
    for (let i = 0; i < this.#order.length; i++) {
      const oldest = this.#order[i] as readonly [HostId, number]
      const hostLog = this.#hostLogs[oldest[0]]
      if (!hostLog || hostLog.chunks.length > 1) {
        const evicted = hostLog?.chunks.shift()
        const lastSentAt = evicted?.[(chunkSize - 1) * numbersPerEvent + 1] ?? 0
        this.#evictedUntil = Math.max(this.#evictedUntil, lastSentAt)
        this.#spare = evicted?.fill(0)
        if (hostLog) hostLog.first++
        this.#order = [...this.#order.slice(i + 1), ...kept]
        return
      }
      kept.push(oldest)
    }
  }

  #numberOf(name: string): number {
    const known = this.#numbers.get(name)
    if (known !== undefined) return known
    // The name table is full, which can happen because there is no limit on distinct container names. Store the empty
    // name: a trace still works without it.
    if (this.#names.length >= namesMax) return 0
    this.#numbers.set(name, this.#names.length)
    return this.#names.push(name) - 1
  }
}
