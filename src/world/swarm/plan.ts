import type { Topology } from "../cluster/topology.ts"
import { autoscalerSteps, loadBalancerSteps } from "./cloud.ts"
import type { Configuration } from "./configuration.ts"
import { machineNames, machineSteps } from "./machines.ts"
import { apply, command, faultsEnd, faultsStart, setupTime, type Command, type PlanStep } from "./plan-step.ts"
import { processFaultSteps } from "./process-faults.ts"
import { Random } from "./random.ts"
import { registryFaultSteps } from "./registry-faults.ts"
import { removeOutOfServiceTaints, storageSteps } from "./storage.ts"
import type { Probe, Workload } from "./workloads/workload.ts"

/** Everything that one random test run (a swarm run) does to its cluster. */
export interface Plan {
  readonly topology: Topology
  /** In order of time. */
  readonly steps: readonly PlanStep[]
  /**
   * Commands that run after the steps, each until it succeeds. They leave a desired state that the cluster can reach.
   */
  readonly finalCommands: readonly Command[]
  readonly probes: readonly Probe[]
}

const changesMin = 6
const changesMax = 24

const uncordonAll = command("nodes=$(kubectl get nodes -o name) && kubectl uncordon $nodes")

export function planOf(configuration: Configuration): Plan {
  const { topology, faults, workloads, changesWorkloads, movesDisk } = configuration
  const random = new Random(topology.seed, "workloads")
  const applyAll = (): readonly Command[] => workloads.map((workload) => apply(...workload.objects(random)))
  const apps = workloads.flatMap((workload) => workload.apps)
  const steps = [
    ...applyAll().map((each): PlanStep => ({ at: setupTime, ...each })),
    ...Array.from({ length: random.between(changesMin, changesMax) }, (): PlanStep => ({
      at: random.time(faultsStart, faultsEnd),
      ...(changesWorkloads ? change(random, topology, workloads) : deletePods(random, apps)),
    })),
    ...registryFaultSteps(topology, faults, apps),
    ...(configuration.disruptsProcesses ? processFaultSteps(topology) : []),
    ...(configuration.changesMachines ? machineSteps(topology) : []),
    ...(configuration.usesLoadBalancers ? loadBalancerSteps(topology) : []),
    ...(topology.autoscaledNodes ? autoscalerSteps(topology) : []),
    ...(movesDisk ? storageSteps(topology) : []),
  ]
  return {
    topology,
    steps: steps.toSorted((a, b) => a.at - b.at),
    finalCommands: [
      ...(movesDisk ? [removeOutOfServiceTaints] : []),
      ...(movesDisk || changesWorkloads ? [uncordonAll] : []),
      ...(changesWorkloads ? [...workloads.flatMap((workload) => workload.cleanup ?? []), ...applyAll()] : []),
    ],
    probes: workloads.flatMap((workload) => workload.probes ?? []),
  }
}

const deletePods = (random: Random, apps: readonly string[]): Command =>
  command(`kubectl delete pod -l ${apps.length > 0 ? `app=${random.pick(apps)}` : "app"} --wait=false`)

function change(random: Random, topology: Topology, workloads: readonly Workload[]): Command {
  const workload = random.pick(workloads)
  if (!random.oneIn(4)) return workload.change(random)
  if (workload.apps.length > 0 && random.oneIn(2)) return deletePods(random, workload.apps)
  return command(`kubectl ${random.pick(["cordon", "uncordon"])} ${random.pick(machineNames(topology, "worker"))}`)
}
