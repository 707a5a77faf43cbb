import { defaultTopology, type Topology } from "../cluster/topology.ts"
import { runtimeNames } from "../../machine/config/runtimes.ts"
import type { FaultKind } from "../scenarios/faults/index.ts"
import { Random } from "./random.ts"
import { swarmedFaults } from "./registry-faults.ts"
import { workloads } from "./workloads/index.ts"
import type { Workload } from "./workloads/workload.ts"

/**
 * The features that one seed uses. Each seed leaves most features out (swarm testing), so that the rest interact often,
 * and so that one feature, such as a reboot, does not hide the bugs of another.
 */
export interface Configuration {
  readonly topology: Topology
  readonly faults: readonly FaultKind[]
  readonly workloads: readonly Workload[]
  /** Whether workloads are changed during the faults and applied again afterwards. If not, the cluster must catch up unprompted. */
  readonly changesWorkloads: boolean
  readonly disruptsProcesses: boolean
  readonly changesMachines: boolean
  readonly usesLoadBalancers: boolean
  readonly movesDisk: boolean
}

const faultKindsMax = 8

export function configurationOf(seed: number): Configuration {
  const random = new Random(seed, "configuration")
  const controlPlanes = random.oneIn(5) ? 3 : 1
  const topology: Topology = {
    ...defaultTopology,
    seed,
    nodes: random.between(2, 5),
    zones: random.between(1, 3),
    controlPlanes,
    etcd: controlPlanes,
    autoscaledNodes: random.oneIn(3) ? 1 : 0,
    ...(random.oneIn(8) ? { etcdTopology: "external" } : {}),
    ...(random.oneIn(5) ? { runtimes: random.sample(runtimeNames, 2) } : {}),
  }
  return {
    topology,
    faults: random.sample(swarmedFaults, random.between(1, faultKindsMax)),
    workloads: random.sample(workloads, random.between(2, workloads.length)),
    changesWorkloads: !random.oneIn(3),
    disruptsProcesses: random.oneIn(2),
    changesMachines: random.oneIn(2),
    usesLoadBalancers: random.oneIn(2),
    movesDisk: random.oneIn(2),
  }
}
