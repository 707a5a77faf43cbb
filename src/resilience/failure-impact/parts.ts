import { seconds, type Micros } from "../../base/time.ts"
import type { Component as PlanePart } from "../../config/kubeadm/settings.ts"
import type { MachineDeed } from "./contract.ts"

/** A machine as its owner sees it. */
interface Machine {
  readonly name: string
  readonly role: string
  readonly condition: "up" | "down" | "hung"
  readonly processes: readonly { readonly name: string; readonly condition: string }[]
}

/** Something without which a cluster may have to do, how it is taken away, and how it is given back. */
export interface Part {
  readonly name: string
  /** The machine on which it runs; empty where that is several. */
  readonly host: string
  readonly how: "stopped" | "hung" | "down"
  /** How long it has been away when it is asked what works: at once, or when the cluster has noticed. */
  readonly micros: Micros
  readonly ends: readonly MachineDeed[]
  readonly mends: readonly MachineDeed[]
}

const soon = seconds(3)
/** By then a node that is silent is not ready, and nobody is sent there any more. */
const noticed = seconds(75)

const planeParts: readonly PlanePart[] = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]

/** The parts of a cluster, each to be taken away alone: those of its first control plane, what runs on a node, the node itself, and its DNS. */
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

/** What a kubelet would start again can't be stopped: it is frozen. */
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
