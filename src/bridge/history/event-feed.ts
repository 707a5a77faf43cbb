import type { Micros } from "../../base/time.ts"
import { nothing, type EventId } from "../../sim/types.ts"
import type { TimedMessage } from "../../why/lines/scenarios.ts"
import type { Message } from "../../why/message.ts"
import type { EventLog } from "./event-log.ts"
import type { EventLogLine } from "../../protocol/protocol.ts"

/** How far a skip searches, in simulated minutes. If it finds nothing, it stops there and says so. */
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
 * Numbers a session's event lines, appends them to the current branch's event log, and queues them for the next frames.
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

  /** `event` is the event whose handling caused the lines, and `revision` is the etcd revision that it wrote. */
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
    // No frame has been requested for a long time, so drop the queue and resend the bounded log instead.
    if (this.#waiting.length > waitingMax) this.switchTo(this.#eventLog)
  }

  /** Inserts late lines in time order, skipping duplicates. */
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

/** The most lines in one frame, which also carries nodes and hosts. */
const linesPerFrame = 100

/** More lines than an event log holds. */
const waitingMax = 5_000
