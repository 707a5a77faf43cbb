import { text } from "../../core/base/json-path.ts"
import { hostsOf } from "../cluster/hosts.ts"
import type { Topology } from "../cluster/topology.ts"
import type { HostSpec } from "../../core/sim/types.ts"
import { faultsEnd, faultsStart, type PlanStep } from "./plan-step.ts"
import { Random } from "./random.ts"

/**
 * This worker is never removed, so that Pods always have a node to run on, and disks in its zone always have a node to
 * attach to.
 */
export const permanentWorker = { name: "node-1", zone: "zone-a" } as const

const changesMax = 3
const zones = ["zone-a", "zone-b", "zone-c", "zone-d"]

/** The machines with one of these roles that the cluster starts with. */
export const machinesOf = (topology: Topology, ...roles: readonly string[]): readonly HostSpec[] =>
  hostsOf(topology).filter(({ facts, spare }) => !spare && roles.includes(text(facts["role"])))

export const machineNames = (topology: Topology, role: string): readonly string[] =>
  machinesOf(topology, role).map(({ name }) => name)

/** The steps of a random test run that add and remove workers while its faults are active. */
export function machineSteps(topology: Topology): readonly PlanStep[] {
  const random = new Random(topology.seed, "machines")
  const times = Array.from({ length: random.between(1, changesMax) }, () => random.time(faultsStart, faultsEnd))
  const removable = machineNames(topology, "worker").filter((name) => name !== permanentWorker.name)
  let lastNumber = topology.nodes + (topology.autoscaledNodes ?? 0)
  return times
    .toSorted((a, b) => a - b)
    .map((at): PlanStep => {
      const node = random.oneIn(2) ? removable.splice(random.below(removable.length), 1)[0] : undefined
      if (node !== undefined) return { at, type: "topology", input: { type: "topology/remove-node", node } }
      removable.push(`node-${++lastNumber}`)
      return { at, type: "topology", input: { type: "topology/add-node", zone: random.pick(zones) } }
    })
}
