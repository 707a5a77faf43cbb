// Stops an author's check when a command keeps the computer busy. Simulated time cannot do that: a loop that never
// waits takes about as long to simulate as it would take to run.
import { seconds, type Micros } from "../../core/base/time.ts"
import type { Context, Meter } from "../../core/sim/types.ts"

/** A command line may take this many steps at once. */
const stepsMax = 500_000
/** Its allowance refills at this rate, so that a loop that sleeps can go on for a whole scenario. */
const stepsPerSecond = 10_000

const shownMax = 200

/** The cluster in which this was thrown cannot be used again. */
export class EndlessCommand extends Error {
  readonly line: string
  readonly begunAt: Micros

  constructor({ line, begunAt }: Pick<Allowance, "line" | "begunAt">) {
    const shown = line.trim().replaceAll(/\s*\n\s*/g, " ↵ ")
    super(`this command ${didNotEnd}: ${shown.length > shownMax ? `${shown.slice(0, shownMax)}…` : shown}`)
    this.line = line
    this.begunAt = begunAt
  }
}

export const didNotEnd = `did not end within the check's limit of ${stepsMax / 1_000},000 steps`

/** The action's result, or the command that stopped it. */
export function orEndless<T>(action: () => T): T | EndlessCommand {
  try {
    return action()
  } catch (error) {
    if (error instanceof EndlessCommand) return error
    throw error
  }
}

interface Allowance {
  readonly line: string
  readonly begunAt: Micros
  readonly steps: number
  readonly at: Micros
}

/** Throws an {@link EndlessCommand} when a command line, with the jobs that it started, has used up its allowance. */
export class WorkLimit implements Meter {
  /** The steps of containers' own processes. They have no limit, because they are not meant to end. */
  containerSteps: number
  readonly #allowances: Map<string, Allowance>

  constructor(from?: WorkLimit) {
    this.containerSteps = from?.containerSteps ?? 0
    this.#allowances = new Map(from ? from.#allowances : [])
  }

  begin({ self, now }: Context, session: string, line: string): void {
    this.#allowances.set(`${self}/${session}`, { line, begunAt: now, steps: stepsMax, at: now })
  }

  spend({ self, now }: Context, session: string, steps: number): void {
    const key = `${self}/${session}`
    const before = this.#allowances.get(key)
    if (!before) return void (this.containerSteps += steps)
    // Time goes back after a goal's test, which runs ahead in a copy of the cluster.
    const refill = (stepsPerSecond * Math.max(0, now - before.at)) / seconds(1)
    const left = Math.min(stepsMax, before.steps + refill) - steps
    if (left < 0) throw new EndlessCommand(before)
    this.#allowances.set(key, { ...before, steps: left, at: now })
  }
}
