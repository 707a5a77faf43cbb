import { because } from "../../base/reason.ts"
import type { Micros } from "../../base/time.ts"
import { epochMicros } from "../../cluster/epoch.ts"
import { engineId } from "../../cluster/engine-id.ts"
import type { LessonOrder } from "../../protocol/lesson.ts"
import { answerLesson } from "./lesson-reader.ts"
import type { Order } from "../../protocol/protocol.ts"
import { openingOf, openingOfSaved } from "./open-world.ts"
import { Session } from "./session.ts"
import { readSource } from "../history/saved-source.ts"
import type { Surroundings } from "./environment.ts"

const isOfLessons = (order: Order): order is LessonOrder => /^(lesson|scenario)\//.test(order.type)

/**
 * The entry point for the page's requests. It opens worlds one at a time and forwards other requests to the open one.
 * Requests wait while a world boots. If a world cannot be opened, the previous one stays.
 */
export class Desk {
  readonly #around: Surroundings
  #session: Promise<Session | undefined> = Promise.resolve(undefined)

  constructor(around: Surroundings) {
    this.#around = around
  }

  take(order: Order): void {
    // Lesson requests need no world.
    if (isOfLessons(order)) return this.#read(order)
    this.#session = this.#session.then((session) => {
      if (order.type === "boot") return this.#boot(order, session)
      if (order.type === "open") return this.#open(order, session)
      session?.order(order)
      return session
    })
  }

  #read(order: LessonOrder): void {
    try {
      this.#around.answer(answerLesson(order))
    } catch (error) {
      this.#around.answer({ type: "refused", id: order.id, why: because("problem", { problem: String(error) }) })
    }
  }

  async #boot(
    { seed, topology, start, workers }: Extract<Order, { type: "boot" }>,
    before: Session | undefined,
  ): Promise<Session | undefined> {
    try {
      return this.#follow(await Session.open(this.#around, openingOf(seed, topology, { start, workers })), before)
    } catch (error) {
      this.#around.answer({
        type: "failed",
        message: String(error),
        seed,
        eventsHandled: 0,
        recording: { version: 1, engine: engineId, seed, epochMicros, topology, inputs: [] },
        now: 0 as Micros,
      })
      return before
    }
  }

  /** Saved and shared data is external, so a failure to open it is a refusal, not a bug. */
  async #open({ from }: Extract<Order, { type: "open" }>, before: Session | undefined): Promise<Session | undefined> {
    try {
      const read = await readSource(from)
      if (read.ok)
        return this.#follow(await Session.open(this.#around, openingOfSaved(read.value.saved), read.value), before)
      this.#around.answer({ type: "refused", why: because("problem", { problem: read.error }), unopened: true })
    } catch (error) {
      this.#around.answer({ type: "refused", why: because("problem", { problem: String(error) }), unopened: true })
    }
    return before
  }

  /** Returns the session to use from now on, and closes the previous one if it was replaced. */
  #follow(session: Session | undefined, before: Session | undefined): Session | undefined {
    if (session) before?.close()
    return session ?? before
  }
}
