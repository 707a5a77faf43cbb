import { never, type Micros } from "../base/time.ts"
import type { Event } from "./types.ts"

/** The total order of events: time, then sending host, then that host's sequence number. */
export function byOrder(a: Event, b: Event): number {
  return a.at - b.at || a.from - b.from || a.seq - b.seq
}

/**
 * A binary heap of pending events in total order. It is hand-written because it is the kernel's hottest path: a library
 * heap made a 1,000-node cluster 4% slower.
 */
export class EventQueue {
  readonly #events: Event[] = []
  // The events' times, in the same order as `#events`. Nearly all comparisons need only this compact array, which
  // avoids loading event objects that are no longer in the CPU cache.
  readonly #times: number[] = []

  constructor(events: readonly Event[] = []) {
    for (const event of events) this.push(event)
  }

  push(event: Event): void {
    this.#siftUp(this.#events.length, event)
  }

  pop(): Event | undefined {
    const first = this.#events[0]
    const last = this.#events.pop()
    this.#times.pop()
    if (last && this.#events.length > 0) this.#siftDown(last)
    return first
  }

  peek(): Event | undefined {
    return this.#events[0]
  }

  /** When the next event is due. */
  get nextAt(): Micros {
    return (this.#times[0] as Micros | undefined) ?? never
  }

  get size(): number {
    return this.#events.length
  }

  /** The pending events in no particular order, for a checkpoint. */
  snapshot(): readonly Event[] {
    return Object.freeze([...this.#events])
  }

  /** Inserts an event at `from` and sifts it up. */
  #siftUp(from: number, event: Event): void {
    let index = from
    while (index > 0) {
      const parent = (index - 1) >> 1
      if (!this.#precedes(event, parent)) break
      this.#move(parent, index)
      index = parent
    }
    this.#put(index, event)
  }

  /** Inserts an event at the root and sifts it down. */
  #siftDown(event: Event): void {
    const { length } = this.#events
    let index = 0
    for (;;) {
      let child = 2 * index + 1
      if (child >= length) break
      if (child + 1 < length && this.#isEarlier(child + 1, child)) child++
      if (this.#precedes(event, child)) break
      this.#move(child, index)
      index = child
    }
    this.#put(index, event)
  }

  #precedes(event: Event, index: number): boolean {
    const time = this.#times[index] as number
    return event.at === time ? byOrder(event, this.#events[index] as Event) < 0 : event.at < time
  }

  #isEarlier(index: number, other: number): boolean {
    const time = this.#times[index] as number
    const otherTime = this.#times[other] as number
    return time === otherTime
      ? byOrder(this.#events[index] as Event, this.#events[other] as Event) < 0
      : time < otherTime
  }

  #move(from: number, to: number): void {
    this.#events[to] = this.#events[from] as Event
    this.#times[to] = this.#times[from] as number
  }

  #put(index: number, event: Event): void {
    this.#events[index] = event
    this.#times[index] = event.at
  }
}
