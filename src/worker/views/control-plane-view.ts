import { numberAt, textAt } from "../../core/base/json-path.ts"
import { seconds } from "../../core/base/time.ts"
import { raftMembers } from "../../world/cluster/observe-raft.ts"
import { etcdCluster, encryptedUnder, etcdSnapshot, objectAt, etcdRevision } from "../../world/cluster/observe.ts"
import { storagePrefixes } from "../../commands/etcdctl/registry-keys.ts"
import type { Host } from "../../core/sim/host.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { decisionsIn } from "../../teaching/diagnosis/facts/snapshot.ts"
import type { ControlPlaneView, EtcdView, SchedulingView } from "../protocol/diagram.ts"
import { viewHost } from "../observers/host-view.ts"
import { calledMachines } from "./called-machines.ts"
import { modelTime } from "./pod-view.ts"

const electingComponents = ["kube-controller-manager", "kube-scheduler", "cloud-controller-manager"]
const schedulingRowsMax = 12
/** One stands for all workers. */
const kubeletsMax = 1

/** Whether etcd can accept writes. */
export function viewEtcd(kernel: Kernel): EtcdView {
  const members = raftMembers(kernel)
  const hosts = kernel.hosts
    .filter(
      ({ spec }) =>
        spec.facts["role"] === "control-plane" ||
        spec.facts["role"] === "etcd" ||
        members.some(({ host }) => host === spec.name),
    )
    .map((host) => viewHost(kernel, host))
    .filter(({ processes }) => processes.some(({ name }) => name === "etcd"))
  const cluster = etcdCluster(kernel)
  const size = cluster?.voters ?? hosts.length
  const voters = members.filter(({ cluster: id, role }) => id === cluster?.id && role !== "learner")
  const available = hosts
    .filter(({ name }) => voters.some(({ host }) => host === name))
    .filter(({ condition, cut }) => condition === "up" && (size === 1 || !cut))
    .flatMap(({ processes }) => processes.filter(({ name, condition }) => name === "etcd" && condition === "running"))
  const quorum = Math.floor(size / 2) + 1
  const hasLeader = size === 1 || available.some(({ leads }) => leads)
  const whenLed = cluster?.isFull ? "noSpace" : "healthy"
  const state = available.length < quorum ? "noQuorum" : hasLeader ? whenLed : "noLeader"
  return { revision: etcdRevision(kernel), size, available: available.length, quorum, state }
}

/** Raft, leader election, etcd's keys, and the scheduler's decision for the selected Pod or else its latest. */
export function viewControlPlane(kernel: Kernel, selection: string | undefined): ControlPlaneView {
  return {
    members: raftMembers(kernel),
    leases: viewLeases(kernel),
    keys: viewKeys(kernel),
    scheduling: viewScheduling(kernel, selection),
    servers: viewServers(kernel),
  }
}

function viewServers({ hosts }: Kernel): ControlPlaneView["servers"] {
  const withRole = (role: string): readonly Host[] =>
    hosts.filter(({ spec, removed }) => !removed && spec.facts["role"] === role)
  const entryOf = (host: Host, program: string): readonly [string, readonly string[]] => [
    `${host.spec.name}/${program}`,
    calledMachines(hosts, host, program).map(({ spec }) => spec.name),
  ]
  return Object.fromEntries([
    ...withRole("control-plane").map((host) => entryOf(host, "kube-apiserver")),
    ...withRole("worker")
      .slice(0, kubeletsMax)
      .map((host) => entryOf(host, "kubelet")),
  ])
}

function viewLeases(kernel: Kernel): ControlPlaneView["leases"] {
  return electingComponents.flatMap((name) => {
    const lease = objectAt(kernel, `leases/kube-system/${name}`)
    if (!lease) return []
    const [holder = ""] = textAt(lease, "spec", "holderIdentity").split("_")
    const renewedAt = modelTime(textAt(lease, "spec", "renewTime"), kernel.setup.epochMicros)
    const expired = kernel.now > renewedAt + seconds(numberAt(lease, "spec", "leaseDurationSeconds"))
    return [{ name, holder, expired }]
  })
}

function viewKeys(kernel: Kernel): ControlPlaneView["keys"] {
  const groups = new Map<string, ControlPlaneView["keys"][number]>()
  for (const { key, revision } of etcdSnapshot(kernel)?.changes ?? []) {
    const split = key.indexOf("/") + 1
    const plural = key.slice(0, split - 1)
    const prefix = `/registry/${storagePrefixes.get(plural) ?? plural}/`
    const group = groups.get(prefix)
    const newest = group && group.revision > revision ? group : { prefix, latest: key.slice(split), revision }
    const encrypted = group?.encrypted ?? encryptedUnder(kernel, `/registry/${plural}/`)
    groups.set(prefix, { ...newest, encrypted, count: (group?.count ?? 0) + 1 })
  }
  return [...groups.values()].sort((a, b) => b.revision - a.revision)
}

function viewScheduling(kernel: Kernel, selection: string | undefined): SchedulingView | undefined {
  const decisions = (decisionsIn(kernel)?.byPod.values() ?? []).toSorted((a, b) => b.number - a.number)
  const decision = decisions.find(({ pod }) => `pods/${pod}` === selection) ?? decisions[0]
  if (!decision) return undefined
  const feasible = decision.feasible
    .map((name, i) => ({
      name,
      scores: decision.scores.map(({ scores }) => scores[i] ?? 0),
      total: decision.totals[i],
    }))
    .sort(
      (a, b) => Number(b.name === decision.node) - Number(a.name === decision.node) || (b.total ?? 0) - (a.total ?? 0),
    )
  const rejected = Object.entries(decision.rejections).map(([name, { plugin, reasons }]) => ({
    name,
    scores: [],
    rejection: { plugin, reason: reasons.join(", ") },
  }))
  const nodes = [...feasible, ...rejected.sort((a, b) => (a.name < b.name ? -1 : 1))]
  return {
    pod: decision.pod,
    chosen: decision.node,
    plugins: decision.scores.map(({ plugin, weight }) => ({ name: plugin, weight })),
    nodes: nodes.slice(0, schedulingRowsMax),
    omitted: Math.max(0, nodes.length - schedulingRowsMax),
  }
}
