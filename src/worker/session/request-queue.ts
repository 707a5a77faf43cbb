import { readOnlyRequests, type WorldRequest } from "./request-categories.ts"

/** The session that receives the requests. */
interface RequestTarget {
  /** Whether the session is fast-forwarding to a target time, as in a new cluster's first minute or a replay. */
  isFastForwarding(): boolean
  /** Yields, so that the simulation can run briefly. */
  soon(): Promise<void>
  take(request: WorldRequest): void
}

/**
 * Holds back the user's actions and commands while the simulation fast-forwards. Otherwise their effects would be over
 * before the user could see them. Later requests wait behind them, except for saves and read-only requests.
 */
export class RequestQueue {
  readonly #world: RequestTarget
  readonly #waiting: WorldRequest[] = []

  constructor(world: RequestTarget) {
    this.#world = world
  }

  enqueue(request: WorldRequest): void {
    const bypassesQueue = request.type === "save" || readOnlyRequests.includes(request.type)
    if (this.#waiting.length > 0 ? bypassesQueue : !this.#wouldPassUnseen(request)) return this.#world.take(request)
    this.#waiting.push(request)
    if (this.#waiting.length === 1) void this.#flush()
  }

  /** Drops all queued requests without responding. */
  clear(): void {
    this.#waiting.length = 0
  }

  readonly #wouldPassUnseen = ({ type }: WorldRequest): boolean =>
    (type === "act" || type === "run") && this.#world.isFastForwarding()

  async #flush(): Promise<void> {
    // Stop waiting if a seek (a move to another time) is queued, because it supersedes the fast-forward.
    while (this.#waiting.some(this.#wouldPassUnseen) && !this.#waiting.some(({ type }) => type === "seek"))
      await this.#world.soon()
    for (const request of this.#waiting.splice(0)) this.#world.take(request)
  }
}
