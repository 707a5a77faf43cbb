// What machines know and the API does not: listening ports, logs, packet rules and routes.
import type { Caller } from "../../../core/api/calls/contract.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Host } from "../../../core/sim/host.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { probeWorkersOf, type ProbeWorker } from "../../../kubernetes/kubelet/prober/observe.ts"
import { degradationsOn, type Degradation } from "../../../machine/containers/degradations.ts"
import { readLog } from "../../../machine/containers/log-lines.ts"
import { loopbackMark, type ProcessConfig } from "../../../machine/containers/programs/contract.ts"
import { serverReport, type ServerReport } from "../../../machine/containers/programs/teaching-server/report.ts"
import { podIn } from "../../../machine/containers/runtime/records.ts"
import { routeFor, type HostNetwork } from "../../../machine/net/host-network.ts"
import type { Protocol } from "../../../machine/net/netfilter.ts"
import type { FabricState, Rule } from "../../../machine/net/places.ts"
import { checkPolicies } from "../../../machine/net/policy-filter.ts"
import type { DroppedConnection, PolicyDrop } from "../../../machine/net/policy-rules.ts"
import { parseResolvConf } from "../../../machine/net/resolver.ts"
import type { Trace } from "../../../world/traffic/traces.ts"
import type { TrafficState } from "../../../world/traffic/types.ts"
import { blockingRule, tunnelFault, type Machine, type TunnelFault } from "./firewall.ts"

/** A result is undefined or empty if the machine is off or runs in another worker. */
export interface RuntimeFacts {
  /** The ports on which a Pod's processes accept connections from elsewhere. Undefined if any port does. */
  listeningPorts(pod: Pod, protocol: string): readonly number[] | undefined
  /** The ports on which they listen only on the loopback address. */
  loopbackPorts(pod: Pod): readonly number[]
  /** The first name server in the /etc/resolv.conf that a running Pod was given. */
  nameServer(pod: Pod): string | undefined
  /** The addresses that a running stand-in was given when it started. */
  caller(pod: Pod, container: string): Caller | undefined
  /** The last lines of a container's log. While it runs, only those of the last minute. */
  log(pod: Pod, container: string, tailLines?: number): readonly string[]
  /** The state of version 2 of the demo server, if the Pod runs it. */
  demoServer(pod: Pod): ServerReport | undefined
  /** The kubelet's workers for a Pod's probes. */
  probeWorkers(pod: Pod): readonly ProbeWorker[]
  /** What holds the Pod back while it runs: a CPU limit or an injected fault. */
  degradations(pod: Pod): readonly Degradation[]
  /** The NetworkPolicies that would drop a new connection. */
  policyDrop(from: Pod, to: Pod, protocol: string, port: number): PolicyDrop | undefined
  /** The connections that NetworkPolicies dropped in the last minute. */
  readonly recentDrops: readonly DroppedConnection[]
  /** The addresses to which a node's rules send a Service ("namespace/name"). */
  proxyTargets(node: string, service: string): readonly string[] | undefined
  /** Whether a node lacks a route to a Pod's address. */
  lacksRoute(node: string, address: string): boolean
  /** The state of a node's kubelet server. */
  kubeletServer(node: string): KubeletServer | undefined
  /** Whether IP forwarding is off on a node. */
  isForwardingOff(node: string): boolean
  /** What stops the overlay's packets between two nodes, in either direction. */
  tunnelFault(node: string, other: string): TunnelFault | undefined
  /** The iptables rule on a node that stops TCP connections from another machine to that port. */
  blockingRule(from: string, node: string, port: number): string | undefined
  readonly networkFaults: readonly Rule[]
  /** The last failure of each kind among the simulated users' requests of the last minute, by target name or address. */
  readonly failedRequests: readonly (Trace & { readonly destination: string })[]
}

/** The part of a kubelet's state that says why logs and exec fail. */
interface KubeletServer {
  readonly pendingCertificate?: { readonly request: string }
  readonly refusal?: string
}

const recently = seconds(60)

export function runtimeFacts(kernel: Kernel): RuntimeFacts {
  const hosts = new Map(
    kernel.hosts
      .filter(({ id, condition, removed }) => kernel.owns(id) && condition === "up" && !removed)
      .map((host) => [host.spec.name, host]),
  )
  const hostOf = ({ spec }: Pod): Host | undefined => hosts.get(spec.nodeName ?? "")
  const loopbackPorts = (pod: Pod): readonly number[] => loopbackOnly(hostOf(pod), pod.status.podIP ?? "")
  const processesOf = (pod: Pod): readonly Partial<ProcessConfig>[] =>
    (hostOf(pod)?.actors ?? []).flatMap((actor) => {
      const { config } = (actor?.condition === "running" ? actor.state : {}) as { config?: Partial<ProcessConfig> }
      return config?.address !== undefined && config.address === pod.status.podIP ? config : []
    })
  const endAt = (name: string): Machine => {
    const host = hosts.get(name)
    return { name, address: textAt(host?.spec.facts, "address"), network: networkOf(host) }
  }
  const flows = Object.values((kernel.inspect("traffic")[0] as TrafficState | undefined)?.flows ?? {})
  return {
    listeningPorts(pod, protocol) {
      const host = hostOf(pod)
      const prefix = `${protocol.toLowerCase()}/${pod.status.podIP}:`
      if (!host || pod.spec.hostNetwork || host.bindings.has(`${prefix}*`)) return undefined
      const ports = [...host.bindings.keys()].flatMap((key) =>
        key.startsWith(prefix) ? [Number(key.slice(prefix.length))] : [],
      )
      return ports.filter((port) => !loopbackPorts(pod).includes(port)).toSorted((a, b) => a - b)
    },
    loopbackPorts,
    caller: (pod, container) => processesOf(pod).find(({ caller }) => caller?.container === container)?.caller,
    nameServer(pod) {
      const text = processesOf(pod).find(({ files }) => files)?.files?.["/etc/resolv.conf"]
      return text === undefined || pod.spec.hostNetwork ? undefined : parseResolvConf(text).servers[0]
    },
    demoServer(pod) {
      const running = (hostOf(pod)?.actors ?? []).flatMap((actor) => (actor?.condition === "running" ? [actor] : []))
      return serverReport(running, pod.status.podIP ?? "", kernel.now)
    },
    log(pod, container, tailLines = 5) {
      const disk = { read: (key: string) => hostOf(pod)?.disk.view.get(key) }
      const runs = podIn(disk, pod.metadata.uid ?? "").containers.filter(({ name }) => name === container)
      // The status still describes the previous run while the next one starts.
      const status = pod.status.containerStatuses?.find(({ name }) => name === container)
      const record = runs.find(({ id }) => status?.containerID?.endsWith(id)) ?? runs[0]
      if (!record) return []
      const since = (record.state === "running" ? kernel.now - recently : 0) as Micros
      return readLog(disk, record.id, kernel.setup.epochMicros, { since, tailLines }).text.split("\n").filter(Boolean)
    },
    probeWorkers(pod) {
      const kubelet = hostOf(pod)?.actors.find((actor) => actor?.program === "kubelet" && actor.condition === "running")
      // The kubelet knows a static Pod by another UID than its mirror Pod has.
      const uid = pod.metadata.annotations?.["kubernetes.io/config.mirror"] ?? pod.metadata.uid
      return kubelet && uid ? probeWorkersOf(kubelet.state, uid) : []
    },
    degradations(pod) {
      const host = hostOf(pod)
      const { rules } = kernel.fabric as FabricState
      return (host ? degradationsOn(host, rules, kernel.now) : []).filter(({ uid }) => uid === pod.metadata.uid)
    },
    policyDrop(from, to, protocol, port) {
      const destination = { protocol: protocol.toLowerCase() as Protocol, address: to.status.podIP ?? "", port }
      return [hostOf(from), hostOf(to)].flatMap((host) => {
        const network = networkOf(host)
        const node = { name: host?.spec.name ?? "", address: textAt(host?.spec.facts, "address") }
        return (network && checkPolicies(network, node, from.status.podIP ?? "", destination)) ?? []
      })[0]
    },
    recentDrops: [...hosts.values()]
      .flatMap((host) => networkOf(host)?.policyDrops ?? [])
      .filter(({ at }) => kernel.now - at < recently),
    proxyTargets(node, service) {
      const network = networkOf(hosts.get(node))
      return (
        network &&
        Object.values(network.tables.nat)
          .flat()
          .flatMap(({ target, comment = "" }) =>
            target.type === "dnat" && comment.split(":")[0] === service ? [target.address] : [],
          )
      )
    },
    lacksRoute(node, address) {
      const network = networkOf(hosts.get(node))
      return network !== undefined && (routeFor(network.routes, address)?.to ?? "0.0.0.0/0") === "0.0.0.0/0"
    },
    kubeletServer: (node) =>
      (
        hosts.get(node)?.actors.find((actor) => actor?.program === "kubelet" && actor.condition === "running")
          ?.state as { readonly server?: KubeletServer } | undefined
      )?.server,
    isForwardingOff: (node) => networkOf(hosts.get(node))?.forwardingOff === true,
    tunnelFault(node, other) {
      if (!networkOf(hosts.get(node))?.vxlan) return undefined
      return tunnelFault(endAt(other), endAt(node)) ?? tunnelFault(endAt(node), endAt(other))
    },
    blockingRule: (from, node, port) => blockingRule(endAt(from), endAt(node), port),
    networkFaults: (kernel.fabric as FabricState).rules,
    failedRequests: flows.flatMap(({ failing, target }) =>
      failing
        .values()
        .filter(({ at, micros }) => kernel.now - at - micros < recently)
        .map((trace) => ({ ...trace, destination: target.type === "address" ? target.address : (target.name ?? "") })),
    ),
  }
}

const networkOf = (host: Host | undefined): HostNetwork | undefined =>
  (host?.actors[0]?.state as { readonly network?: HostNetwork } | undefined)?.network

function loopbackOnly(host: Host | undefined, address: string): readonly number[] {
  return [...(host?.bindings.keys() ?? [])]
    .filter((key) => key.startsWith(loopbackMark(`tcp/${address}:`)))
    .map((key) => Number(key.slice(key.lastIndexOf(":") + 1)))
}
