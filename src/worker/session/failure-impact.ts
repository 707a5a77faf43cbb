import type { Micros } from "../../core/base/time.ts"
import type {
  Action,
  Findings,
  Measurement,
  MeasurementReader,
} from "../../teaching/resilience/failure-impact/contract.ts"
import { measure } from "../../teaching/resilience/failure-impact/measure.ts"
import { outagesOf, type Outage } from "../../teaching/resilience/failure-impact/outages.ts"
import { setUp } from "../../teaching/resilience/failure-impact/workload.ts"
import type { TerminalInput } from "../../machine/shell/terminal.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { actorId, type ActorId, type HostId } from "../../core/sim/types.ts"
import { clusterSnapshot } from "../../teaching/why/not/snapshot.ts"
import { inputOf } from "./actions.ts"
import type { History } from "../history/history.ts"
import type { ShardedWorld } from "../shards/sharded-world.ts"
import type { FailureImpact, FailureImpactResponse, FailureImpactRequest } from "../protocol/failure-impact.ts"
import { runThrough, scratchCopy, type ScratchCopy } from "./scratch-copy.ts"

/**
 * Measures which of the cluster's capabilities, such as writes or scheduling, work. It tries them in temporary copies
 * of the simulation (scratch worlds) forked at the current time, so the current one is unaffected.
 */
export class FailureImpactAnalyzer {
  readonly #history: History
  /** Yields to other pending tasks. */
  readonly #yieldToTasks: () => Promise<void>
  /**
   * The series of measurements in progress: its start time, and a generator that takes down the next component on each
   * "next" request.
   */
  #series: { readonly at: Micros; readonly parts: AsyncGenerator<FailureImpact> } | undefined

  constructor(history: History, turn: () => Promise<void>) {
    this.#history = history
    this.#yieldToTasks = turn
  }

  /** Handles a request. Calls must not overlap. */
  async handle({ id, of, address, component }: FailureImpactRequest): Promise<FailureImpactResponse> {
    const { now } = this.#history
    if (of === "now") return { type: "surveyed", id, at: now, impact: await this.measureNow(address) }
    if (of !== "next") {
      await this.#series?.parts.return(undefined)
      this.#series = of === "first" ? { at: now, parts: this.#measureComponents(component) } : undefined
    }
    const next = await this.#series?.parts.next()
    // No "next" follows a request for a single component, so release the series.
    if (component !== undefined) await this.#series?.parts.return(undefined)
    return { type: "surveyed", id, at: this.#series?.at ?? now, impact: next?.done === false ? next.value : undefined }
  }

  /**
   * Measures what works in the current state. Test traffic goes to `address`, the address of a Service with Pods. If
   * `address` is undefined, a test workload is deployed first.
   */
  async measureNow(address: string | undefined): Promise<FailureImpact> {
    const world = await this.#fork()
    try {
      const serviceAddress = address ?? (await this.#drive(world, setUp()))
      return { component: undefined, findings: await this.#drive(world, measure(serviceAddress)) }
    } finally {
      world.close()
    }
  }

  /** Measures what still works while each component is down in turn, or only the named one. */
  async *#measureComponents(only: string | undefined): AsyncGenerator<FailureImpact> {
    const base = await this.#fork()
    try {
      const address = await this.#drive(base, setUp())
      const checkpoint = await this.#history.checkpointScratch(base)
      try {
        for (const component of outagesOf(await base.machines()).filter(
          ({ name }) => only === undefined || name === only,
        )) {
          const world = await base.fork(checkpoint, base.inputs)
          const findings = await this.#without(world, component, address).finally(() => world.close())
          yield {
            component: { name: component.name, host: component.host, how: component.how, micros: component.micros },
            findings,
          }
        }
      } finally {
        await base.discardCheckpoints([checkpoint])
      }
    } finally {
      base.close()
    }
  }

  async #without(world: ShardedWorld, component: Outage, address: string | undefined): Promise<Findings> {
    await this.#drive(world, change(component.failActions, component.micros))
    return this.#drive(world, measure(address))
  }

  #fork(): Promise<ShardedWorld> {
    return this.#history.scratch(this.#history.branch.id, this.#history.now, this.#yieldToTasks)
  }

  /**
   * Drives a measurement, which is a generator. Each time it yields, this performs its actions, runs the world for the
   * requested time and passes back the resulting state.
   */
  async #drive<T>(world: ShardedWorld, measuring: Measurement<T>): Promise<T> {
    const copy = scratchCopy(world, this.#yieldToTasks)
    let turn = measuring.next()
    while (!turn.done) {
      const { actions, micros } = turn.value
      for (const action of actions) this.#perform(world, copy, action)
      await runThrough(copy, copy.now + micros)
      turn = measuring.next(await readerOf(world, copy))
    }
    return turn.value
  }

  #perform(world: ShardedWorld, copy: ScratchCopy, action: Action): void {
    if (action.type === "line") {
      const { run, line, stdin } = action
      const entered: TerminalInput = { type: "terminal/line", run, line, ...(stdin === undefined ? {} : { stdin }) }
      copy.enter(laptopIn(copy.kernel), entered)
    } else {
      const input = inputOf(action, copy.kernel.hosts, world.inputs)
      if (!("refused" in input)) copy.enter(input.to, input.body)
    }
  }
}

/** The terminal of the laptop. */
const laptopIn = ({ hosts }: Kernel): ActorId =>
  actorId((hosts.findIndex(({ spec }) => spec.facts["role"] === "laptop") + 1) as HostId, 1)

/** Performs actions, then runs for `micros`. */
function* change(actions: readonly Action[], micros: Micros): Measurement<void> {
  yield { actions, micros }
}

async function readerOf(world: ShardedWorld, copy: ScratchCopy): Promise<MeasurementReader> {
  const trafficTotals = await world.trafficTotals()
  return {
    ...clusterSnapshot(copy.kernel, []),
    line(run) {
      const exit = copy.command(run)?.exit
      return exit === undefined ? undefined : { exit, text: copy.printedBy(run) }
    },
    flow: (id) => trafficTotals.find((totals) => totals.id === id),
  }
}
