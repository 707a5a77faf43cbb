import type { Micros } from "../../base/time.ts"
import { nothing, type EventId } from "../../sim/types.ts"
import type { Told } from "../../why/lines/plays.ts"
import type { Said } from "../../why/said.ts"
import type { Annals } from "./event-log.ts"
import type { Line } from "../../protocol/protocol.ts"

/** How far a skip searches, in simulated minutes. If it finds nothing, it stops there and says so. */
export const skipMinutes = { interesting: 60, busy: 10 } as const

/** The message for a skip that found no interesting event, or no end to the idle period. */
export const nothingCame = (context: "interesting" | "busy"): Said => ({
  say: "skip/nothing",
  about: { minutes: skipMinutes[context], context },
  subject: "",
  tone: "normal",
  interesting: false,
})

/**
 * Numbers a session's event lines, appends them to the current branch's event log, and queues them for the next frames.
 */
export class Journal {
  #next = 1
  #waiting: readonly Line[] = []
  #retold = false
  #annals: Annals

  constructor(annals: Annals) {
    this.#annals = annals
  }

  get annals(): Annals {
    return this.#annals
  }

  /** Switches to another branch's log, and queues all of its lines to be sent again. */
  turnTo(annals: Annals): void {
    this.#annals = annals
    this.#waiting = annals.lines
    this.#retold = true
  }

  /** `event` is the event whose handling caused the lines, and `revision` is the etcd revision that it wrote. */
  add(at: Micros, told: readonly Said[], event: EventId = nothing, revision?: number): void {
    if (told.length === 0) return
    const lines = told.map((line): Line => ({
      id: this.#next++,
      at,
      event,
      ...(revision === undefined ? {} : { revision }),
      ...line,
    }))
    this.#annals.addLines(lines)
    this.#waiting = [...this.#waiting, ...lines]
    // No frame has been requested for a long time, so drop the queue and resend the bounded log instead.
    if (this.#waiting.length > waitingMax) this.turnTo(this.#annals)
  }

  /** Inserts late lines in time order, skipping duplicates. */
  insert(told: readonly Told[]): void {
    this.#waiting = [
      ...this.#waiting,
      ...this.#annals.insertLines(
        told.map(({ at, line }): Line => ({ id: this.#next++, at, event: nothing, ...line })),
      ),
    ]
  }

  /** Dequeues the oldest lines, up to the limit for one frame. */
  take(): { readonly retold: boolean; readonly lines: readonly Line[] } {
    const taken = { retold: this.#retold, lines: this.#waiting.slice(0, linesOfFrame) }
    this.#waiting = this.#waiting.slice(linesOfFrame)
    this.#retold = false
    return taken
  }
}

/** The most lines in one frame, which also carries nodes and hosts. */
const linesOfFrame = 100

/** More lines than an event log holds. */
const waitingMax = 5_000
