// Runs a copy of a simulation within a budget. `world/cluster/cluster-copy.ts` adds commands.
import type { Json } from "../base/json.ts"
import { never, type Micros } from "../base/time.ts"

/** How many events a copy may still handle. Unlike a time limit, it gives the same result on every computer. */
export interface Budget {
  events: number
}

/** What a copy runs. If it runs in other threads, `Pending` is what the caller must wait for after each slice. */
export interface Simulation<Pending = never> {
  readonly now: Micros
  readonly nextAt: Micros
  /** Handles at most `eventsMax` events before `end`, and returns their number. */
  run(end: Micros, eventsMax: number): number | Generator<Pending, number, void>
  takeOutputs(): readonly Json[]
}

export interface CopyLimits {
  /** Several copies can share one. Without it, only simulated time limits a wait. */
  readonly budget?: Budget
  /** A wait yields after about this many events. */
  readonly eventsPerSlice?: number
  /** The longest simulated time between two checks of a wait's condition. */
  readonly stride?: Micros
}

interface Wait {
  /** Inclusive. */
  readonly until?: Micros
  readonly isDone?: () => boolean
  readonly eventsMax?: number
}

export abstract class Copy<Pending = never> {
  readonly #simulation: Simulation<Pending>
  readonly #limits: Required<CopyLimits>
  #eventsSinceYield = 0

  constructor(simulation: Simulation<Pending>, limits: CopyLimits) {
    this.#simulation = simulation
    this.#limits = { budget: { events: Infinity }, eventsPerSlice: Infinity, stride: never, ...limits }
  }

  get now(): Micros {
    return this.#simulation.now
  }

  get isBudgetSpent(): boolean {
    return this.#limits.budget.events <= 0
  }

  /** Whether every event up to and including that time has been handled. */
  hasReached(time: Micros): boolean {
    return this.now >= time && this.#simulation.nextAt > time
  }

  /** Runs until one of the conditions holds or the budget is spent. Returns the number of events. */
  *wait({ until = never, isDone, eventsMax = Infinity }: Wait): Generator<Pending | void, number, void> {
    const { budget, eventsPerSlice, stride } = this.#limits
    let count = 0
    while (!isDone?.() && !this.hasReached(until) && !this.isBudgetSpent && count < eventsMax) {
      const end = Math.min(this.now + stride, until + 1) as Micros
      const slice = this.#simulation.run(end, Math.min(eventsPerSlice, budget.events, eventsMax - count))
      const handled = typeof slice === "number" ? slice : yield* slice
      count += handled
      budget.events -= handled
      for (const output of this.#simulation.takeOutputs()) this.onOutput(output)
      this.#eventsSinceYield += handled
      if (this.#eventsSinceYield < eventsPerSlice) continue
      this.#eventsSinceYield = 0
      yield
    }
    return count
  }

  protected abstract onOutput(output: Json): void
}
