import { micros } from "../../core/base/time.ts"
import type { PastCommands } from "./past-commands/past-commands.ts"
import { readOnlyRequests, type RequestOf, type WorldRequest } from "./request-categories.ts"
import type { RunLoop } from "./run-loop.ts"
import type { SessionState } from "./session-state.ts"

interface Seek {
  request: RequestOf<"seek">
  status: "queued" | "running" | "superseded"
}

/** Moves a session to another time. Of consecutive seeks, as from dragging the timeline, only the last one finishes. */
export class Seeks {
  readonly #state: SessionState
  readonly #loop: RunLoop
  readonly #pastCommands: PastCommands
  /** The most recently requested seek, as long as only read-only requests have followed it. */
  #latest: Seek | undefined
  #started: Seek | undefined

  constructor(state: SessionState, loop: RunLoop, pastCommands: PastCommands) {
    this.#pastCommands = pastCommands
    this.#state = state
    this.#loop = loop
  }

  /**
   * Sees every request in order. Returns a function that gives the request to execute when its turn comes, or undefined
   * if it has been merged into a queued seek.
   */
  merge(request: WorldRequest): (() => WorldRequest) | undefined {
    if (request.type !== "seek" || this.#state.whyNot(request)) {
      if (!readOnlyRequests.includes(request.type)) this.#latest = undefined
      return () => request
    }
    if (this.#latest?.status === "queued") {
      this.#latest.request = request
      return undefined
    }
    if (this.#latest) this.#latest.status = "superseded"
    const seek: Seek = { request, status: "queued" }
    this.#latest = seek
    return () => {
      seek.status = "running"
      this.#started = seek
      return seek.request
    }
  }

  /**
   * Moves to another time, unless a later seek cancels this one. If the branch's event log ends before that time, the
   * simulation fast-forwards the rest of the way, so that those events are logged.
   */
  async seek({ at: time, beyond, branch = this.#state.history.branch.id }: RequestOf<"seek">): Promise<void> {
    const { history, observed, timing, outbox, policy } = this.#state
    // A branch from before an assigned run would be free of its rules, and could be compared with it.
    const at = policy.isProtected ? micros(Math.max(time, policy.runBegunAt ?? 0)) : time
    this.#state.drain()
    const requested = async (): Promise<boolean> => {
      await this.#state.soon()
      return this.#started?.status === "running"
    }
    const reached = await observed.seek(at, branch, requested)
    timing.halt(history.now)
    if (reached === undefined) return
    outbox.abandon()
    this.#pastCommands.abandon()
    const goal = beyond ? at : reached
    if (goal <= history.now) return
    timing.runTo(goal)
    await this.#loop.slice()
    this.#loop.start()
  }
}
