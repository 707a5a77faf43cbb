import { looks, type WorldOrder } from "./order-categories.ts"

/** The session that receives the requests. */
interface Taker {
  /** Whether it is fast-forwarding to a target time, as a new world does for its first minute. */
  hurries(): boolean
  /** Yields, so that the world can run briefly. */
  soon(): Promise<void>
  take(order: WorldOrder): void
}

/**
 * Holds back actions, and the requests behind them, while the world fast-forwards. Otherwise their effects would be
 * over before the user could see them.
 */
export class Lobby {
  readonly #world: Taker
  readonly #waiting: WorldOrder[] = []

  constructor(world: Taker) {
    this.#world = world
  }

  enter(order: WorldOrder): void {
    const goesPast = order.type === "save" || looks.includes(order.type)
    if (this.#waiting.length > 0 ? goesPast : !this.#wouldPassUnseen(order)) return this.#world.take(order)
    this.#waiting.push(order)
    if (this.#waiting.length === 1) void this.#admit()
  }

  /** Drops all queued requests without responding. */
  clear(): void {
    this.#waiting.length = 0
  }

  readonly #wouldPassUnseen = ({ type }: WorldOrder): boolean =>
    (type === "act" || type === "run") && this.#world.hurries()

  async #admit(): Promise<void> {
    // A seek supersedes the fast-forward, so stop waiting.
    while (this.#waiting.some(this.#wouldPassUnseen) && !this.#waiting.some(({ type }) => type === "seek"))
      await this.#world.soon()
    for (const order of this.#waiting.splice(0)) this.#world.take(order)
  }
}
