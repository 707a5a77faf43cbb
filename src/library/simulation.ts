import type { Json, JsonObject } from "../core/base/json.ts"
import type { Micros } from "../core/base/time.ts"
import { awaitSlices } from "../worker/history/await-slices.ts"
import { bootInSlices } from "../world/cluster/boot-cache.ts"
import { engineId } from "../world/cluster/cluster.ts"
import { epochMicros, headStart } from "../world/cluster/epoch.ts"
import { setupOf } from "../world/cluster/headless-cluster.ts"
import { outcomesOf } from "../world/cluster/outcomes.ts"
import { savedAt } from "../world/cluster/recording/saved-at.ts"
import type { Topology } from "../world/cluster/topology.ts"
import { runnerStateIn, type RunnerState } from "../world/scenarios/run-state.ts"
import type { Kernel } from "../core/sim/kernel.ts"
import type { Saved, Input } from "../core/sim/recording.ts"
import type { ActorId, Body } from "../core/sim/types.ts"
import { World } from "../core/sim/world.ts"
import { OrreryError } from "./errors.ts"
import { nextTask } from "./next-task.ts"

/**
 * How many events run before other tasks get a turn: roughly a frame's worth. Slices are not timed, so that the order
 * of concurrent calls does not depend on the computer's speed.
 */
const eventsPerSlice = 200

/** A world that runs in the caller's thread without blocking it. */
export class Simulation {
  readonly topology: Topology
  /** Called after the events of each simulated instant. */
  readonly observers = new Set<() => void>()
  /** The world, or the error that every further use throws. */
  #state: World | OrreryError
  #eventsInSlice = 0

  static async boot(topology: Topology): Promise<Simulation> {
    const slices = bootInSlices(topology, setupOf(topology), headStart, eventsPerSlice)
    return new Simulation(topology, await awaitSlices(slices, nextTask))
  }

  private constructor(topology: Topology, world: World) {
    this.topology = topology
    this.#state = world
  }

  get #world(): World {
    const state = this.#state
    if (state instanceof World) return state
    throw new OrreryError(state.code, state.message, "cause" in state ? { cause: state.cause } : {})
  }

  /** Only to be read. */
  get kernel(): Kernel {
    return this.#world.kernels[0] as Kernel
  }

  get now(): Micros {
    return this.#world.now
  }

  get runnerState(): RunnerState | undefined {
    return runnerStateIn(this.kernel)
  }

  get inputs(): readonly Input[] {
    return this.#world.inputs
  }

  /** The recording up to now. */
  get saved(): Saved {
    const { inputs, now } = this.#world
    const topology: JsonObject = this.topology
    const recording = { version: 1, engine: engineId, seed: this.topology.seed, epochMicros, topology, inputs } as const
    const { commits } = this.kernel
    return { ...savedAt({ ...recording, commits }, now), outcomes: outcomesOf(this.kernel, inputs) }
  }

  /** Records an input, which arrives in the next microsecond. */
  send(to: ActorId, body: Body): void {
    this.#world.input(to, body)
  }

  /** Runs until `isDone` returns true, which gets the outputs of each instant. Returns false if `end` comes first. */
  async runUntil(end: Micros, isDone: (outputs: readonly Json[]) => boolean = () => false): Promise<boolean> {
    while (this.now < end) {
      const outputs = this.#step(end)
      for (const observer of this.observers) observer()
      if (isDone(outputs)) return true
      if (this.#eventsInSlice < eventsPerSlice) continue
      this.#eventsInSlice = 0
      await nextTask()
    }
    return false
  }

  #step(end: Micros): readonly Json[] {
    const world = this.#world
    try {
      this.#eventsInSlice += 1 + world.run(Math.min(end, world.nextAt) as Micros)
      return world.takeOutputs()
    } catch (cause) {
      const message = `a bug in Orrery stopped the simulation (seed ${this.topology.seed}): ${String(cause)}`
      this.#state = new OrreryError("internal", message, { cause })
      throw this.#state
    }
  }

  fork(): Simulation {
    return new Simulation(this.topology, new World(this.kernel.setup, { from: this.#world.checkpoint() }))
  }

  close(): void {
    this.observers.clear()
    this.#state = new OrreryError("closed", "the cluster is closed")
  }
}
