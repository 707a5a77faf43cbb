// Crashes and freezes of single processes, and reboots. The page offers these on a machine, and the fault registry does not have them.
import { plus, seconds } from "../../core/base/time.ts"
import type { Topology } from "../cluster/topology.ts"
import { machineNames, machinesOf } from "./machines.ts"
import { faultsEnd, faultsStart, type PlanStep } from "./plan-step.ts"
import { Random } from "./random.ts"

export interface HostProcess {
  readonly host: string
  readonly process: string
}

const components = ["kubelet", "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]
const faultsMax = 8

/** Kills the process, or freezes it for a while. */
export function disruptProcess(random: Random, { host, process }: HostProcess): readonly PlanStep[] {
  const at = random.time(faultsStart, faultsEnd)
  if (random.oneIn(2)) return [{ at, type: "host", host, input: { type: "process/kill", process } }]
  // The first resume is lost if another fault has frozen the whole machine, so it is repeated after the faults.
  const resumeTimes = [random.time(at, faultsEnd), plus(faultsEnd, seconds(1))]
  return [
    { at, type: "host", host, input: { type: "process/hang", process } },
    ...resumeTimes.map((time): PlanStep => ({
      at: time,
      type: "host",
      host,
      input: { type: "process/resume", process },
    })),
  ]
}

export const onControlPlanes = (topology: Topology, process: string): readonly HostProcess[] =>
  machineNames(topology, "control-plane").map((host) => ({ host, process }))

export function processFaultSteps(topology: Topology): readonly PlanStep[] {
  const random = new Random(topology.seed, "processes")
  const processes = machinesOf(topology, "control-plane", "etcd", "worker").flatMap(
    ({ name: host, units, fileManaged = [] }) =>
      [...units, ...fileManaged]
        .filter(({ name }) => components.includes(name))
        .map(({ name }) => ({ host, process: name })),
  )
  return Array.from({ length: random.between(2, faultsMax) }, (): readonly PlanStep[] => {
    const target = random.pick(processes)
    return random.oneIn(5)
      ? [{ at: random.time(faultsStart, faultsEnd), type: "host", host: target.host, input: { type: "host/restart" } }]
      : disruptProcess(random, target)
  }).flat()
}
