import type { PreloadRequest } from "../protocol/protocol.ts"
import type { WorkerEnvironment } from "./environment.ts"
import { openObservedWorld, type ObservedWorld } from "./observed-world.ts"
import { newWorldOptions } from "./open-world.ts"
import { runToOpening } from "./scenario-opening.ts"

type Identity = Pick<PreloadRequest, "seed" | "topology"> & { readonly scenario?: object | undefined }

const keyOf = ({ seed, topology, scenario }: Identity): string => JSON.stringify([seed, topology, scenario])

/** Simulates a scenario's past beside the open world, so that a later `boot` can continue from there. */
export class Preload {
  readonly #key: string
  readonly #world: Promise<ObservedWorld | undefined>
  #isStopped = false

  constructor(request: PreloadRequest, env: WorkerEnvironment) {
    this.#key = keyOf(request)
    // If the user opens this scenario, it starts again and any failure is reported then.
    this.#world = this.#run(request, env).catch(() => undefined)
  }

  isFor(request: Identity): boolean {
    return keyOf(request) === this.#key
  }

  /** Returns the world as far as it has run. */
  stop(): Promise<ObservedWorld | undefined> {
    this.#isStopped = true
    return this.#world
  }

  async #run({ seed, topology, scenario }: PreloadRequest, env: WorkerEnvironment): Promise<ObservedWorld | undefined> {
    const world = await openObservedWorld({ ...newWorldOptions(seed, topology, { workers: 1 }), scenario }, env)
    if ("refused" in world) return undefined
    await runToOpening(world.observed, async () => {
      await new Promise<void>(env.soon)
      return !this.#isStopped
    })
    return world
  }
}
