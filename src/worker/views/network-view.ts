// Which workloads can connect to which. It queries the filters that kindnet has installed on the nodes, not the
// NetworkPolicy objects.
import { podAddress } from "../../kubernetes/addons/kindnet/resolve-policies.ts"
import { textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { exampleAddress } from "../../machine/net/public-sites.ts"
import type { HostNetwork } from "../../machine/net/host-network.ts"
import { checkPolicies, isolatedPod } from "../../machine/net/policy-filter.ts"
import type { PolicyDrop } from "../../machine/net/policy-rules.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { DropView, Isolation, NetworkFacts, Peer, Reach } from "../protocol/network.ts"
import { ObjectIndex, pluralOf, podKey } from "./graph/object-index.ts"

interface Node {
  readonly name: string
  readonly address: string
  readonly network: HostNetwork
}

interface End {
  readonly address: string
  readonly node: Node | undefined
}

interface Group {
  readonly peer: Peer
  /** One Pod for each set of labels and state of enforcement. */
  readonly ends: Map<string, End>
}

const workloadsMax = 16
const variantsMax = 4
const dropsMax = 20
const lastPort = 65_535
const protocols = ["tcp", "udp"] as const
const dnsKey = "deployments/kube-system/coredns"

const internet: Group = {
  peer: { key: "internet", name: "example.com", namespace: "" },
  ends: new Map([["", { address: exampleAddress, node: undefined }]]),
}

export function viewNetwork(
  kernel: Kernel,
  objects: ReadonlyMap<string, JsonObject>,
  hiddenNamespaces: readonly string[],
): NetworkFacts {
  const nodes = nodesOf(kernel)
  const index = new ObjectIndex(objects)
  const groups = groupsOf(index, nodes)
  const visible = groups.filter(({ peer }) => peer.key !== dnsKey && !hiddenNamespaces.includes(peer.namespace))
  const sources = visible.slice(0, workloadsMax)
  const destinations = [...sources, ...groups.filter(({ peer }) => peer.key === dnsKey), internet]
  return {
    destinations: destinations.map(({ peer }) => peer),
    rows: sources.map((from) => ({ source: from.peer, cells: destinations.map((to) => reachBetween(from, to)) })),
    omitted: visible.length - sources.length,
    drops: dropsOf(kernel, index, nodes),
  }
}

function nodesOf(kernel: Kernel): ReadonlyMap<string, Node> {
  const nodes = new Map<string, Node>()
  for (const { id, spec, actors } of kernel.hosts) {
    const { network } = (kernel.owns(id) ? (actors[0]?.state ?? {}) : {}) as { readonly network?: HostNetwork }
    if (network) nodes.set(spec.name, { name: spec.name, address: textAt(spec.facts, "address"), network })
  }
  return nodes
}

function groupsOf(index: ObjectIndex, nodes: ReadonlyMap<string, Node>): readonly Group[] {
  const groups = new Map<string, Group>()
  for (const pod of index.pods) {
    const [address, node] = [podAddress(pod), nodes.get(pod.spec.nodeName ?? "")]
    if (address === undefined || !node?.network.interfaces.has(address)) continue
    const key = index.ancestry(podKey(pod)).findLast((each) => !pluralOf(each).includes(".")) ?? ""
    const [, namespace = "", name = ""] = key.split("/")
    const group = groups.get(key) ?? { peer: { key, name, namespace }, ends: new Map<string, End>() }
    const variant = JSON.stringify([pod.metadata.labels, node.network.policyFilter !== undefined])
    // Two Pods of a variant are kept, because a Pod can always reach itself.
    const slot = group.ends.has(variant) ? `${variant} again` : variant
    if (group.ends.size < variantsMax) group.ends.set(slot, { address, node })
    groups.set(key, group)
  }
  const request = ({ peer }: Group): string => `${peer.namespace} ${peer.name}`
  return [...groups.values()].sort((a, b) => (request(a) < request(b) ? -1 : 1))
}

function reachBetween(from: Group, to: Group): Reach {
  const pairs = [...from.ends.values()].flatMap((source) =>
    [...to.ends.values()].filter((target) => target !== source).map((target) => reachOf(source, target)),
  )
  const [first = { verdict: "self", ports: "", isolatedBy: [] }] = pairs
  const agree = pairs.every(({ verdict, ports }) => verdict === first.verdict && ports === first.ports)
  return agree ? first : { verdict: "mixed", ports: "", isolatedBy: distinct(pairs.flatMap((pair) => pair.isolatedBy)) }
}

/** The verdict can change only where a rule's port range begins or ends, so one port of each stretch is tried. */
function reachOf(source: End, target: End): Reach {
  const policies = [
    ...((source.node && isolatedPod(source.node.network, source.address)?.egress) ?? []),
    ...((target.node && isolatedPod(target.node.network, target.address)?.ingress) ?? []),
  ]
  const bounds = policies
    .flatMap(({ rules }) => rules.flatMap(({ ports }) => ports))
    .flatMap((port) => {
      const [first, last] = "byAddress" in port ? [port.byAddress[target.address] ?? 1] : [port.first, port.last]
      return [first, (last ?? first) + 1]
    })
  const starts = [...new Set([1, ...bounds])].filter((port) => port <= lastPort).sort((a, b) => a - b)
  const drops: PolicyDrop[] = []
  const allowed: { readonly protocol: string; readonly first: number; last: number }[] = []
  for (const protocol of protocols)
    for (const [i, port] of starts.entries()) {
      const to = { protocol, address: target.address, port }
      const found = [source.node, target.node].flatMap(
        (node) => (node && checkPolicies(node.network, node, source.address, to)) ?? [],
      )
      const [last, previous] = [(starts[i + 1] ?? lastPort + 1) - 1, allowed.at(-1)]
      if (found.length > 0) drops.push(...found)
      else if (previous?.protocol === protocol && previous.last === port - 1) previous.last = last
      else allowed.push({ protocol, first: port, last })
    }
  if (drops.length === 0) return { verdict: "allowed", ports: "", isolatedBy: [] }
  const ports = allowed.map(({ protocol, first, last }) => portText(protocol, first, last)).join(", ")
  return { verdict: ports === "" ? "blocked" : "ports", ports, isolatedBy: distinct(drops.map(isolationOf)) }
}

function portText(protocol: string, first: number, last = first): string {
  const name = protocol.toUpperCase()
  if (protocol === "icmp" || (first === 1 && last === lastPort)) return name
  return first === last ? `${name} ${first}` : `${name} ${first}–${last}`
}

const isolationOf = ({ direction, pod, policies }: PolicyDrop): Isolation => ({
  direction,
  namespace: pod.slice(0, pod.indexOf("/")),
  policies,
})

const distinct = (isolations: readonly Isolation[]): readonly Isolation[] => [
  ...new Map(isolations.map((each) => [JSON.stringify(each), each])).values(),
]

function dropsOf(kernel: Kernel, index: ObjectIndex, nodes: ReadonlyMap<string, Node>): readonly DropView[] {
  const latest = [...nodes.values()]
    .flatMap(({ network }) => network.policyDrops ?? [])
    .sort((a, b) => b.at - a.at)
    .slice(0, dropsMax)
  const nameOf = (address: string): string =>
    index.pods.find((pod) => podAddress(pod) === address)?.metadata.name ??
    kernel.hosts.find(({ spec }) => spec.facts["address"] === address)?.spec.name ??
    address
  return latest.map(({ at, source, to, by }) => ({
    at,
    from: nameOf(source),
    to: nameOf(to.address),
    port: portText(to.protocol, to.port),
    node: by.host,
    ...isolationOf(by),
  }))
}
