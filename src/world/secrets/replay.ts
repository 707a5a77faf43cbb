// Replays a recording beside the cluster that it came from, within a budget of work.
import type { Sliced } from "../../core/base/slices.ts"
import { micros, type Micros } from "../../core/base/time.ts"
import type { Setup } from "../../core/sim/kernel-api.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Input, Saved } from "../../core/sim/recording.ts"
import { World } from "../../core/sim/world.ts"
import { bootInSlices } from "../cluster/boot-cache.ts"
import { openCluster } from "../cluster/cluster.ts"
import { headStart } from "../cluster/epoch.ts"
import { journalLimits } from "../cluster/journal/journal.ts"
import { commitsOf, inputsOf } from "../cluster/recording/branch-inputs.ts"
import { readTopology } from "../cluster/topology.ts"

/** About six hours of a quiet cluster, or 40 minutes of ten requests a second. */
const eventsMax = 400_000
const eventsPerSlice = 200

export interface Stop {
  readonly branch: number
  /** How many inputs it shares with its parent. */
  readonly shared: number
  readonly until: Micros
}

export interface ReplayHooks {
  /** Gets the cluster just before an input, and returns the input to send. */
  readonly beforeInput: (input: Input, kernel: Kernel) => Input
  readonly afterSlice?: (kernel: Kernel) => void
  /** Gets the cluster at the saved moment. */
  readonly atSavedMoment: (kernel: Kernel, inputs: readonly Input[]) => void
}

export class Replayer {
  #eventsLeft = eventsMax;

  /** Returns false if the cluster is too large, the budget has run out, or the simulation has failed. */
  *replay(saved: Saved, { branch, until }: Stop, hooks: ReplayHooks): Sliced<boolean> {
    const topology = readTopology({ ...saved.topology, seed: saved.seed })
    if ("error" in topology || topology.nodes > journalLimits.nodes || this.#eventsLeft <= 0) return false
    const inputs = inputsOf(saved, branch).filter(({ at }) => at <= until)
    const options = { epochMicros: saved.epochMicros, shards: 1, commits: commitsOf(saved, branch) }
    const setup: Setup = { ...openCluster(topology, options).setup, unhashed: true }
    const moments = branch === saved.branch ? [{ at: saved.now }] : []
    const steps: readonly (Input | { readonly at: Micros })[] = [...inputs, ...moments].toSorted((a, b) => a.at - b.at)
    try {
      const isAfterBoot = (steps[0]?.at ?? until) > headStart
      const world = isAfterBoot ? yield* bootInSlices(topology, setup, headStart, eventsPerSlice) : new World(setup)
      const kernel = world.kernels[0] as Kernel
      for (const step of steps) {
        const isInput = "body" in step
        if (!(yield* this.#run(world, micros(isInput ? step.at - 1 : step.at), hooks))) return false
        if (isInput) world.addInputs([hooks.beforeInput(step, kernel)])
        else hooks.atSavedMoment(kernel, world.inputs)
      }
      return yield* this.#run(world, until, hooks)
    } catch {
      // A recording is also shared to report the error that has stopped its cluster.
      return false
    }
  }

  *#run(world: World, until: Micros, { afterSlice }: ReplayHooks): Sliced<boolean> {
    for (let events = eventsPerSlice; events >= eventsPerSlice && until >= world.now; yield) {
      if (this.#eventsLeft <= 0) return false
      events = world.run(until, eventsPerSlice)
      this.#eventsLeft -= events
      afterSlice?.(world.kernels[0] as Kernel)
      world.takeOutputs()
    }
    return true
  }
}
