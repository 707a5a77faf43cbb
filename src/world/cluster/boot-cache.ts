import type { Micros } from "../../core/base/time.ts"
import type { Setup } from "../../core/sim/kernel-api.ts"
import { World, type WorldCheckpoint } from "../../core/sim/world.ts"
import type { Topology } from "./topology.ts"
import { runSlices } from "../../core/base/slices.ts"

/** The checkpoint of a small cluster takes a few megabytes. */
const checkpointsMax = 12
const nodesMax = 10

/** The least recently used first. */
const checkpoints = new Map<string, WorldCheckpoint>()

/**
 * A new world that has run without inputs until `until`. A process runs each boot once, and forks its checkpoint after
 * that. `setup` must be that of `topology`, apart from its options and additional hosts.
 */
export function bootedWorld(topology: Topology, setup: Setup, until: Micros): World {
  return runSlices(bootInSlices(topology, setup, until, Infinity))
}

/** Like {@link bootedWorld}, but yields after about `eventsMax` events. */
export function* bootInSlices(
  topology: Topology,
  setup: Setup,
  until: Micros,
  eventsMax: number,
): Generator<void, World> {
  const { epochMicros, strict, unhashed, hosts } = setup
  const machines = hosts.map(({ name, units }) => [name, units])
  const key = JSON.stringify([topology, epochMicros, strict, unhashed, machines, until])
  const checkpoint = checkpoints.get(key) ?? (yield* runBoot(setup, until, eventsMax))
  checkpoints.delete(key)
  if (topology.nodes <= nodesMax) checkpoints.set(key, checkpoint)
  for (const oldest of [...checkpoints.keys()].slice(0, -checkpointsMax)) checkpoints.delete(oldest)
  return new World(setup, { from: checkpoint })
}

function* runBoot(setup: Setup, until: Micros, eventsMax: number): Generator<void, WorldCheckpoint> {
  const world = new World(setup)
  while (world.run(until, eventsMax) >= eventsMax) yield
  return world.checkpoint()
}
