import { listAt, nameOf, textAt } from "../../../../core/base/json-path.ts"
import type { Reason } from "../../../why/contract.ts"
import type { MachineState, ProcessState } from "../../facts/snapshot.ts"
import { clockOf, keyOf, reason, sinceOf, type DiagnosisContext, type Subject } from "../../rule.ts"

/** Every control plane component needs etcd and the API server in order to write and to watch. */
const sharedDependencies = ["etcd", "kube-apiserver"] as const

/**
 * Why a control plane component is not working: etcd, the API server or the component itself has no working instance.
 * Undefined if it is working. The component's Lease shows when it last worked.
 */
export function componentOutage(
  ctx: DiagnosisContext,
  component: "kube-scheduler" | "kube-controller-manager" | "cloud-controller-manager",
): Reason | undefined {
  for (const name of [...sharedDependencies, component]) {
    const instances = ctx.machines.flatMap((machine) =>
      machine.processes.filter((process) => process.name === name).map((process) => ({ machine, process })),
    )
    const works = instances.some(
      ({ machine, process }) =>
        machine.condition === "up" &&
        process.condition === "running" &&
        !process.leaderless &&
        (name === component || process.error === undefined) &&
        (name !== component || process.leads !== false),
    )
    const instance = instances.find(({ process }) => process.leaderless) ?? instances[0]
    if (!works && instance) return outageReason(ctx, instance.machine, instance.process)
  }
  return undefined
}

/** Why a workload's controller does not work: its manager is down, or every instance was told not to run it. */
export function controllerOutage(ctx: DiagnosisContext, { kind }: Subject): Reason | undefined {
  const controller = kind.kind.toLowerCase()
  const turnsItOff = new RegExp(`"--controllers=([^"]*,)?-${controller}(-controller)?[,"]`)
  const managers = ctx
    .list("pods", "kube-system")
    .filter((pod) => textAt(pod, "metadata", "labels", "component") === "kube-controller-manager")
  const [first] = managers
  const isOff = first && managers.every((pod) => turnsItOff.test(JSON.stringify(listAt(pod, "spec", "containers"))))
  return isOff
    ? reason("not/controller-off", { controller }, keyOf(first))
    : componentOutage(ctx, "kube-controller-manager")
}

function outageReason(ctx: DiagnosisContext, machine: MachineState, process: ProcessState): Reason {
  const lease = ctx.object(`leases/kube-system/${process.name}`)
  const renewed = textAt(lease, "spec", "renewTime")
  const holder = textAt(lease, "spec", "holderIdentity").split("_")[0] ?? ""
  const about = { part: process.name, host: machine.name, renewed: clockOf(renewed), holder }
  const since = sinceOf(ctx, renewed)
  if (machine.condition !== "up")
    return reason(
      "not/part",
      { ...about, context: machine.condition === "hung" ? "machine-hung" : "down" },
      `hosts/${machine.name}`,
      { since },
    )
  if (process.error !== undefined && process.condition !== "hung") {
    const context = process.condition === "running" ? "failing" : "failed"
    return reason("not/part", { ...about, context, error: process.error }, `hosts/${machine.name}`, { since })
  }
  if (process.condition !== "running") {
    const reasons =
      process.condition === "ended" ? ctx.blockersOf(`pods/kube-system/${process.name}-${machine.name}`) : []
    return reason("not/part", { ...about, context: process.condition }, `hosts/${machine.name}`, { since, reasons })
  }
  if (process.leaderless) return reason("not/part", { ...about, context: "leaderless" }, `hosts/${machine.name}`)
  // It is running but not the leader. The previous holder is presumed alive until the Lease expires.
  const context = holder === "" ? "electing" : "waits"
  return reason("not/part", { ...about, context, name: nameOf(lease) }, `hosts/${machine.name}`, { since })
}
