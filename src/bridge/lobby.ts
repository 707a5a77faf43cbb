import { firstOrders, looks, type WorldOrder } from "./order-sorts.ts"
import { isWhole, loadRest } from "./rest.ts"

/** The world for which orders are. */
interface Taker {
  /** Whether it runs to a moment at full speed, as a new one does through its first minute. */
  hurries(): boolean
  /** Lets it run for a moment. */
  soon(): Promise<void>
  take(order: WorldOrder): void
  /** The part of the engine that the order needs can't be fetched. */
  refuse(order: WorldOrder): void
}

/**
 * Where orders wait that come too early, and those behind them, while the world goes on and shows itself. An order waits for the rest of the engine
 * if it needs that. A deed also waits while the world hurries: all that comes of it would else be over before anybody saw it.
 */
export class Lobby {
  readonly #world: Taker
  readonly #waiting: WorldOrder[] = []

  constructor(world: Taker) {
    this.#world = world
  }

  enter(order: WorldOrder): void {
    const isEarly = !(isWhole() || firstOrders.includes(order.type)) || this.#wouldPassUnseen(order)
    const goesPast = order.type === "frame" || (isWhole() && (order.type === "save" || looks.includes(order.type)))
    if (this.#waiting.length > 0 ? goesPast : !isEarly) return this.#world.take(order)
    this.#waiting.push(order)
    if (this.#waiting.length === 1) void this.#admit()
  }

  /** Drops all that waits, without a word. */
  clear(): void {
    this.#waiting.length = 0
  }

  readonly #wouldPassUnseen = ({ type }: WorldOrder): boolean => (type === "act" || type === "run") && this.#world.hurries()

  async #admit(): Promise<void> {
    if (!(await loadRest())) return this.#waiting.splice(0).forEach((order) => this.#world.refuse(order))
    // Who wants another moment has given up the one that the world hurries to.
    while (this.#waiting.some(this.#wouldPassUnseen) && !this.#waiting.some(({ type }) => type === "seek")) await this.#world.soon()
    for (const order of this.#waiting.splice(0)) this.#world.take(order)
  }
}
