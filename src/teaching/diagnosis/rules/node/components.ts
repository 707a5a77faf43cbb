import { listAt, nameOf, textAt } from "../../../../core/base/json-path.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { defineError, withMeaning, type KnownError } from "../../errors.ts"
import type { MachineState, ProcessState } from "../../facts/snapshot.ts"
import { clockOf, keyOf, sinceOf, type DiagnosisContext, type Subject } from "../../rule.ts"

export const componentDown = defineCause("not/part", {
  text: {
    down: "{{part}} is not running: its machine {{host}} is off.",
    "machine-hung": "{{part}} is not responding: its machine {{host}} is frozen.",
    stopped: "{{part}} on {{host}} is stopped.",
    ended: "{{part}} on {{host}} has exited.",
    failed: "{{part}} on {{host}} is not running. Its last error: {{error}}",
    failing: "{{part}} on {{host}} is running but cannot do its work. Its last error: {{error}}",
    hung: "{{part}} on {{host}} is frozen.",
    leaderless: "{{part}} on {{host}} is running but has no Raft leader. It cannot commit writes without a quorum.",
    waits:
      "{{part}} on {{host}} is on standby until the leader Lease expires. {{holder}} holds it and last renewed it at {{renewed}}.",
    electing: "{{part}} on {{host}} is running but has not been elected leader yet.",
  },
})
const controllerOff = defineCause("not/controller-off", {
  text: "The controller manager's --controllers flag turns the {{controller}} controller off.",
})

const componentErrors: readonly KnownError<unknown>[] = [
  defineError("cause/certificate-expired", {
    pattern: /certificate has expired/,
    text: "{{part}} on {{host}} cannot work, because a certificate has expired.",
  }),
  defineError("cause/etcd-full", {
    pattern: /database space exceeded/,
    text: "etcd is full: it has reached its quota and accepts no writes.",
  }),
  defineError("cause/no-cidr", {
    pattern: /invalid CIDR address:\s*$/,
    text: "{{part}} on {{host}} does not start, because it has no range to give the Nodes. That is its flag --cluster-cidr.",
  }),
  defineError("cause/bad-flag", {
    pattern: /unknown flag: (?<flag>\S+)/,
    text: "{{part}} on {{host}} does not start, because it has the unknown flag {{flag}}.",
    names: { value: "flag" },
  }),
]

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
  return isOff ? controllerOff({ controller }, keyOf(first)) : componentOutage(ctx, "kube-controller-manager")
}

function outageReason(ctx: DiagnosisContext, machine: MachineState, process: ProcessState): Reason {
  const lease = ctx.object(`leases/kube-system/${process.name}`)
  const renewed = textAt(lease, "spec", "renewTime")
  const holder = textAt(lease, "spec", "holderIdentity").split("_")[0] ?? ""
  const about = { part: process.name, host: machine.name, renewed: clockOf(renewed), holder }
  const since = sinceOf(ctx, renewed)
  if (machine.condition !== "up")
    return componentDown(
      { ...about, context: machine.condition === "hung" ? "machine-hung" : "down" },
      `hosts/${machine.name}`,
      { since },
    )
  if (process.error !== undefined && process.condition !== "hung") {
    const context = process.condition === "running" ? "failing" : "failed"
    const symptom = componentDown({ ...about, context, error: process.error }, `hosts/${machine.name}`, { since })
    return withMeaning(symptom, componentErrors, process)
  }
  if (process.condition !== "running") {
    const reasons =
      process.condition === "ended" ? ctx.blockersOf(`pods/kube-system/${process.name}-${machine.name}`) : []
    return componentDown({ ...about, context: process.condition }, `hosts/${machine.name}`, { since, reasons })
  }
  if (process.leaderless) return componentDown({ ...about, context: "leaderless" }, `hosts/${machine.name}`)
  // It is running but not the leader. The previous holder is presumed alive until the Lease expires.
  const context = holder === "" ? "electing" : "waits"
  return componentDown({ ...about, context, name: nameOf(lease) }, `hosts/${machine.name}`, { since })
}
