import { seconds, type Micros } from "../../base/time.ts"
import type { Component as PlanePart } from "../../config/kubeadm/settings.ts"
import type { MachineDeed } from "./contract.ts"

/** The state of a machine and its processes. */
interface Machine {
  readonly name: string
  readonly role: string
  readonly condition: "up" | "down" | "hung"
  readonly processes: readonly { readonly name: string; readonly condition: string }[]
}

/** The outage of one component or node, with the actions that cause it and those that end it. */
export interface Part {
  readonly name: string
  /** The machine that the component runs on; empty if there are several. */
  readonly host: string
  readonly how: "stopped" | "hung" | "down"
  /** How long the outage lasts before the measurement: either briefly, or until the cluster has detected it. */
  readonly micros: Micros
  readonly ends: readonly MachineDeed[]
  readonly mends: readonly MachineDeed[]
}

const soon = seconds(3)
/** By then an unresponsive node is NotReady and receives no more traffic. */
const noticed = seconds(75)

const planeParts: readonly PlanePart[] = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]

/**
 * The outages to test one at a time: each component of the first control plane node, a worker's components, that worker
 * itself, and DNS.
 */
export function partsOf(machines: readonly Machine[]): readonly Part[] {
  const plane = machines.find(({ role }) => role === "control-plane")
  const node = machines.find(({ role, condition }) => role === "worker" && condition === "up")
  const runs = (machine: Machine | undefined, name: string): machine is Machine =>
    machine?.processes.some((each) => each.name === name && each.condition === "running") ?? false
  const stopped = (machine: Machine | undefined, names: readonly string[], micros: Micros): readonly Part[] =>
    names.flatMap((name) => (runs(machine, name) ? [partOf(name, "stopped", [machine.name], micros)] : []))
  const dns = machines.flatMap((machine) => (runs(machine, "coredns") ? [machine.name] : []))
  return [
    ...stopped(plane, planeParts, soon),
    ...stopped(node, ["kubelet", "containerd"], noticed),
    ...(runs(node, "kube-proxy") ? [partOf("kube-proxy", "hung", [node.name], noticed)] : []),
    ...(node
      ? [soon, noticed].map((micros): Part => ({
          name: node.name,
          host: "",
          how: "down",
          micros,
          ends: [{ type: "host/crash", host: node.name }],
          mends: [{ type: "host/restart", host: node.name }],
        }))
      : []),
    ...(dns.length > 0 ? [partOf("coredns", "hung", dns, soon)] : []),
  ]
}

/** A process that the kubelet would restart cannot be stopped, so it is frozen instead. */
function partOf(process: string, how: "stopped" | "hung", hosts: readonly string[], micros: Micros): Part {
  const [end, mend] =
    how === "stopped" ? (["process/stop", "process/start"] as const) : (["process/hang", "process/resume"] as const)
  const on = (type: typeof end | typeof mend): readonly MachineDeed[] => hosts.map((host) => ({ type, host, process }))
  return {
    name: process,
    host: hosts.length === 1 ? (hosts[0] ?? "") : "",
    how,
    micros,
    ends: on(end),
    mends: on(mend),
  }
}
