import type { Micros } from "../../core/base/time.ts"
import { nothing, type EventId } from "../../core/sim/types.ts"
import type { TimedMessage } from "../../teaching/why/lines/scenarios.ts"
import type { Message } from "../../teaching/why/message.ts"
import type { EventLog } from "./event-log.ts"
import type { EventLogLine } from "../protocol/protocol.ts"

/**
 * The furthest that a fast-forward (a skip) runs, in simulated minutes. An "interesting" skip looks for the next
 * notable event, and a "busy" skip for the end of an idle period. A skip that finds nothing stops at this limit and
 * says so.
 */
export const skipMinutes = { interesting: 60, busy: 10 } as const

/** The message for a skip that found no interesting event, or no end to the idle period. */
export const skipFoundNothing = (context: "interesting" | "busy"): Message => ({
  say: "skip/nothing",
  about: { minutes: skipMinutes[context], context },
  subject: "",
  tone: "normal",
  interesting: false,
})

/**
 * Numbers new lines for the event log, appends them to the log of the history's current branch, and queues them for the
 * next updates to the page (frames).
 */
export class EventFeed {
  #next = 1
  #waiting: readonly EventLogLine[] = []
  #resetLines = false
  #eventLog: EventLog

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog
  }

  get eventLog(): EventLog {
    return this.#eventLog
  }

  get hasUnsent(): boolean {
    return this.#waiting.length > 0
  }

  /** Switches to another branch's log, and queues all of its lines to be sent again. */
  switchTo(eventLog: EventLog): void {
    this.#eventLog = eventLog
    this.#waiting = eventLog.lines
    this.#resetLines = true
  }

  /** Switches to a log from a snapshot, and numbers new lines after its own. */
  resume(eventLog: EventLog): void {
    this.#next = Math.max(this.#next, ...eventLog.lines.map(({ id }) => id + 1))
    this.switchTo(eventLog)
  }

  /**
   * Adds a log line for each message. `event` is the simulation event whose handling caused the messages, and
   * `revision` is the etcd revision that the event wrote, if any.
   */
  add(at: Micros, messages: readonly Message[], event: EventId = nothing, revision?: number): void {
    if (messages.length === 0) return
    const lines = messages.map((line): EventLogLine => ({
      id: this.#next++,
      at,
      event,
      ...(revision === undefined ? {} : { revision }),
      ...line,
    }))
    this.#eventLog.addLines(lines)
    this.#waiting = [...this.#waiting, ...lines]
    // The queue grows this long only if the page has not requested a frame for a long time. Drop it, and resend the
    // log, whose size is bounded.
    if (this.#waiting.length > waitingMax) this.switchTo(this.#eventLog)
  }

  /** Inserts lines that became known after their time, in time order and skipping duplicates. */
  insert(messages: readonly TimedMessage[]): void {
    this.#waiting = [
      ...this.#waiting,
      ...this.#eventLog.insertLines(
        messages.map(({ at, line }): EventLogLine => ({ id: this.#next++, at, event: nothing, ...line })),
      ),
    ]
  }

  /** Dequeues the oldest lines, up to the limit for one frame. */
  take(): { readonly resetLines: boolean; readonly lines: readonly EventLogLine[] } {
    const taken = { resetLines: this.#resetLines, lines: this.#waiting.slice(0, linesPerFrame) }
    this.#waiting = this.#waiting.slice(linesPerFrame)
    this.#resetLines = false
    return taken
  }
}

/** The most lines in one frame, which must also have room for the changed nodes and hosts. */
const linesPerFrame = 100

/**
 * The longest queue of unsent lines. An event log holds fewer lines than this, so resending the whole log is cheaper
 * than sending a longer queue.
 */
const waitingMax = 5_000
