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
 * Where the page's orders come in: it opens worlds, one after the other, and hands every other order to the one that is open. What
 * comes while a world boots waits for it. A world that can't be opened leaves the one before as it was.
 */
export class Desk {
  readonly #around: Surroundings
  #session: Promise<Session | undefined> = Promise.resolve(undefined)

  constructor(around: Surroundings) {
    this.#around = around
  }

  take(order: Order): void {
    // Whoever reads a lesson needs no world.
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

  /** What was saved or sent comes from outside: where it can't be opened that is no fault of ours. */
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

  /** The world that is open from now on. */
  #follow(session: Session | undefined, before: Session | undefined): Session | undefined {
    if (session) before?.close()
    return session ?? before
  }
}
