import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Component as PlanePart } from "../../../machine/config/kubeadm/settings.ts"
import type { MachineAction } from "./contract.ts"

/** The state of a machine and its processes. */
interface Machine {
  readonly name: string
  readonly role: string
  readonly condition: "up" | "down" | "hung"
  readonly processes: readonly { readonly name: string; readonly condition: string }[]
}

/** The outage of one component or node, with the actions that cause it and those that end it. */
export interface Outage {
  readonly name: string
  /** The machine that the component runs on; empty if there are several, or if the outage is of a whole node. */
  readonly host: string
  readonly how: "stopped" | "hung" | "down"
  /** How long the outage lasts before the measurement: either briefly, or until the cluster has detected it. */
  readonly micros: Micros
  readonly failActions: readonly MachineAction[]
  readonly recoverActions: readonly MachineAction[]
}

const shortOutage = seconds(3)
/** An outage this long has been detected: the unresponsive node is NotReady and receives no more traffic. */
const detectedOutage = seconds(75)

const controlPlaneComponents: readonly PlanePart[] = [
  "etcd",
  "kube-apiserver",
  "kube-controller-manager",
  "kube-scheduler",
]

/**
 * The outages to test one at a time: each component of the first control plane node, a worker's components, that worker
 * itself, and DNS.
 */
export function outagesOf(machines: readonly Machine[]): readonly Outage[] {
  const plane = machines.find(({ role }) => role === "control-plane")
  const node = machines.find(({ role, condition }) => role === "worker" && condition === "up")
  const runs = (machine: Machine | undefined, name: string): machine is Machine =>
    machine?.processes.some((each) => each.name === name && each.condition === "running") ?? false
  const stopped = (machine: Machine | undefined, names: readonly string[], micros: Micros): readonly Outage[] =>
    names.flatMap((name) => (runs(machine, name) ? [outageOf(name, "stopped", [machine.name], micros)] : []))
  const dns = machines.flatMap((machine) => (runs(machine, "coredns") ? [machine.name] : []))
  return [
    ...stopped(plane, controlPlaneComponents, shortOutage),
    ...stopped(node, ["kubelet", "containerd"], detectedOutage),
    ...(runs(node, "kube-proxy") ? [outageOf("kube-proxy", "hung", [node.name], detectedOutage)] : []),
    ...(node
      ? [shortOutage, detectedOutage].map((micros): Outage => ({
          name: node.name,
          host: "",
          how: "down",
          micros,
          failActions: [{ type: "host/crash", host: node.name }],
          recoverActions: [{ type: "host/restart", host: node.name }],
        }))
      : []),
    ...(dns.length > 0 ? [outageOf("coredns", "hung", dns, shortOutage)] : []),
  ]
}

/**
 * The outage of one process on these hosts. Use "hung" for an add-on's container, such as kube-proxy: the kubelet would
 * restart it if it were stopped, so it is frozen instead.
 */
function outageOf(process: string, how: "stopped" | "hung", hosts: readonly string[], micros: Micros): Outage {
  const [fail, recover] =
    how === "stopped" ? (["process/stop", "process/start"] as const) : (["process/hang", "process/resume"] as const)
  const on = (type: typeof fail | typeof recover): readonly MachineAction[] =>
    hosts.map((host) => ({ type, host, process }))
  return {
    name: process,
    host: hosts.length === 1 ? (hosts[0] ?? "") : "",
    how,
    micros,
    failActions: on(fail),
    recoverActions: on(recover),
  }
}
