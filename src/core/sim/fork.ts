// Lets an actor try something in a copy of the simulation, as fork(2) does. The actor sets the timer `forkTimer`. In a
// copy made at that instant, the timer fires with its own body, and the copy runs until the actor outputs `ForkExit`.
// In the original, it then fires with `ForkEnded`. No time passes in the original, and a replay computes the same result.
import { isObject, type Json } from "../base/json.ts"
import { runSlices } from "../base/slices.ts"
import { millis, minutes, plus, type Micros } from "../base/time.ts"
import { Copy, type Simulation } from "./copy.ts"

export const forkTimer = "fork"

/**
 * When this timer fires, the kernel keeps its state as a savepoint. If the body of a fork timer has that time as
 * `savepointAt`, the copy starts from there, and shows what would have happened without the inputs since.
 */
export const savepointTimer = "savepoint"
/** Only the latest are kept. */
export const savepointsMax = 6

/** The output that ends a copy. */
export type ForkExit = { readonly type: "fork/exit"; readonly result: Json }

/** The result of a copy, or why it has none. */
export type ForkEnded = { readonly type: "fork/ended" } & ({ readonly result: Json } | { readonly error: string })

declare module "./types.ts" {
  interface Messages {
    fork: ForkEnded
  }
}

export const forkTimeMax = minutes(15)
const forkEventsMax = 2_000_000
/** A copy runs at most this far past its exit. */
const stride = millis(200)

/** A running copy. It advances in slices, so that a worker stays responsive; the result does not depend on their size. */
export interface Fork {
  /** Undefined while the copy is running. */
  readonly ended: ForkEnded | undefined
  /** Handles up to `eventsMax` events of the copy, and returns their number. */
  run(eventsMax: number): number
}

/** `copy` is undefined for a simulation that is split across workers, which has no savepoints either. */
export const startFork = (copy: Simulation | undefined): Fork =>
  copy ? new ForkedCopy(copy) : { ended: failure("a cluster that runs in two workers cannot be copied"), run: () => 0 }

class ForkedCopy extends Copy implements Fork {
  ended: ForkEnded | undefined
  readonly #deadline: Micros

  constructor(copy: Simulation) {
    super(copy, { budget: { events: forkEventsMax }, stride })
    this.#deadline = plus(copy.now, forkTimeMax)
  }

  run(eventsMax: number): number {
    const count = runSlices(this.wait({ until: this.#deadline, isDone: () => this.ended !== undefined, eventsMax }))
    if (this.isBudgetSpent) this.ended ??= failure(`it takes more than ${forkEventsMax} events`)
    if (this.hasReached(this.#deadline))
      this.ended ??= failure(`it takes more than ${forkTimeMax / minutes(1)} simulated minutes`)
    return count
  }

  protected override onOutput(output: Json): void {
    if (isExit(output)) this.ended ??= Object.freeze({ type: "fork/ended", result: output.result })
  }
}

const failure = (error: string): ForkEnded => Object.freeze({ type: "fork/ended", error })

const isExit = (output: Json): output is ForkExit => isObject(output) && output["type"] === "fork/exit"
