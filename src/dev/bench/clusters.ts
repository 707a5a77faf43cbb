import { setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { seconds, type Micros } from "../../core/base/time.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { objectsOf } from "../../world/cluster/observe.ts"
import { defaultTopology, type Topology } from "../../world/cluster/topology.ts"
import { isPacket } from "../../machine/net/sockets.ts"
import type { Observer, Setup } from "../../core/sim/kernel-api.ts"
import type { Event } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"

const setupOf = (topology: Partial<Topology> = {}): Setup =>
  openCluster({ ...defaultTopology, ...topology }, { epochMicros: 1_767_268_800_000_000, shards: 1 }).setup

/** Whether every kubelet in the simulation has a Ready Node. */
function allReady(world: World): boolean {
  const [kernel] = world.kernels
  const kubelets = kernel?.hosts.filter(({ spec }) => spec.units.some(({ name }) => name === "kubelet")).length
  const conditions = kernel ? objectsOf(kernel, "Node").map((node) => JSON.stringify(node["status"])) : []
  return (
    conditions.length === kubelets &&
    conditions.every((text) => /"status":"True"[^}]*"type":"Ready"|"type":"Ready","status":"True"/.test(text))
  )
}

/**
 * Boots a simulated cluster and runs it until all its nodes are Ready. Throws if that takes more than ten simulated
 * minutes.
 */
export function bootedWorld(nodes: number, observer?: Observer): World {
  const world = new World(setupOf({ nodes }), observer ? { observer } : {})
  while (!allReady(world)) {
    if (world.now > seconds(600)) throw new Error(`${nodes} nodes are not Ready after ten simulated minutes`)
    world.run((world.now + 250_000) as Micros)
  }
  return world
}

/** An event's category, for counting. */
export function kindOf({ body, timer }: Event): string {
  if (isPacket(body)) return body.frame.type
  return timer === "" ? body.type : `timer ${body.type}`
}

/** The wall-clock milliseconds that `action` takes. */
export function timed(action: () => void): number {
  const start = performance.now()
  action()
  return performance.now() - start
}

/** The CPU milliseconds that `action` takes. */
export async function cpuOf(action: () => Promise<unknown>): Promise<number> {
  const start = process.cpuUsage()
  await action()
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1e3
}

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN

setFlagsFromString("--expose-gc")
const collect = runInNewContext("gc") as () => void

/** The heap size in bytes after garbage collection. */
export function bytesInUse(): number {
  collect()
  collect()
  return process.memoryUsage().heapUsed
}
